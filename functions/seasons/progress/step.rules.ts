import type { MarkRuns } from "#functions/platform/pure/marks.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { SeasonProgress, StepState } from "./progress.rules.ts";

export type SeasonFacts = SeasonProgress & {
  readonly language: Language;
  readonly preparation: readonly Step[];
  /** Its signed submissions and giấy khen decisions, latest first. */
  readonly papers: readonly ProvinceSubmission[];
  /** The awards that were granted by those papers, or in answer to them. */
  readonly granted: number;
  /** The rest is known only of a national season. Its totals omit State awards. */
  readonly totals?: Readonly<Record<"awarded" | "notAwarded", number>>;
  /** The years in which its decisions granted awards. Undefined if there is none, or not all were read. */
  readonly signingYears?: readonly number[] | undefined;
  /** An amending decision of the season that is not yet published. */
  readonly amendment?: Pick<Decision, "id" | "state"> | undefined;
  /** Set while the public may still object, so that the council's vote cannot be opened. */
  readonly publishedUntil?: LocalDate | undefined;
  /** Set if a reminder would reach somebody who holds one of the season's late dossiers. */
  readonly reminder?: StepButton | undefined;
};

/** A link, or with `fields` a form that posts them. */
export type StepButton = {
  readonly text: string;
  readonly href: string;
  readonly fields?: Readonly<Record<string, string>>;
};

/** What the head of a season's page names. Only the viewer's own work and a result get a red button. */
export type NextAction = {
  readonly kind: "late" | "own" | "result" | "waiting";
  readonly title: string;
  readonly button?: StepButton | undefined;
};

export type Step = {
  readonly title: string;
  /** Absent if the page would refuse the viewer, or show nothing. */
  readonly href?: string | undefined;
  /** Absent for work whose end the system cannot know. */
  readonly state?: StepState | undefined;
  /** The bold start of the hint. */
  readonly figure?: string;
  readonly hint?: string | undefined;
  readonly runs?: MarkRuns;
  /** Set if the viewer can do something about the step now. */
  readonly next?: NextAction | undefined;
};
