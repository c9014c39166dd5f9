import type { MarkRuns } from "#functions/platform/pure/marks.ts";
import type { StepState } from "./progress.rules.ts";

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
