import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { Amended } from "../../../schemas/decision.ts";
import type { DossierFile, DossierVersion } from "../../../schemas/dossier.ts";
import type { MailRecord } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Pledge } from "../../../schemas/pledge.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import type { Consulted } from "../ask/offices.rules.ts";
import type { Checklist } from "../checklist.rules.ts";
import type { AnsweredObjection } from "../objections/objections.rules.ts";
import type { Question } from "../ask/questions.rules.ts";
import type { Obstacle } from "../start/eligibility.rules.ts";
import type { Fact } from "../confirm/writing.rules.ts";
import type { Told } from "./story.rules.ts";

/** Where one nomination is, and everything that led there. */
export type NominationStanding = {
  readonly nomination: Nomination;
  readonly season: Season;
  readonly owner: Organisation;
  /** What the owner pledged for the year. */
  readonly pledge: Pledge | undefined;
  /** Why a draft waits for a pledge; nothing where none is asked for. */
  readonly unpledged: readonly Obstacle[];
  /** What the owner was asked while the clock ran. */
  readonly questions: readonly Question[];
  /** What other offices were asked about the nominee. */
  readonly consulted: readonly Consulted[];
  /** What the public had against it, answered by the desk. */
  readonly objections: readonly AnsweredObjection[];
  readonly holder:
    | {
        readonly place: string;
        readonly person: string | undefined;
        readonly daysLeft: number | undefined;
      }
    | undefined;
  /** Who keeps it where it is; empty when nobody does. */
  readonly frozenBy: string;
  readonly stops: readonly Stop[];
  readonly list: Checklist;
  readonly files: readonly DossierFile[];
  /** What the cooperative says to what was written for it; none of what it wrote itself. */
  readonly facts: readonly Fact[];
  readonly versions: readonly DossierVersion[];
  /** What later decisions did to the award that was granted. */
  readonly amended: readonly Amended[];
  readonly story: readonly Told[];
};

/** What was just done, said once on the page that follows. */
export type Said =
  | "submitted"
  | "withdrawn"
  | "saved"
  | "sealed"
  | "reminded"
  | "changed"
  | "frozen"
  | "unfrozen"
  | "asked"
  | "nobody"
  | "headAsked"
  | "confirmed";

/** Everything that the page of a nomination shows. */
export type NominationView = NominationStanding & {
  readonly frame: Frame;
  /** As what the viewer may read it: `owner` also where the viewer writes it for the cooperative. */
  readonly is: Readonly<Record<"owner" | "writer" | "desk" | "reviewer", boolean>>;
  readonly said: Said | undefined;
  /** By which mails of today those were reminded whom the desk has just wanted to remind. */
  readonly remindedBefore: readonly MailRecord[] | undefined;
};

/** Whether a question waits for the officer who looks at the nomination. */
export const mustAnswer = ({ nomination, questions, is }: NominationView): boolean =>
  is.owner &&
  !is.writer &&
  nomination.state !== "closed" &&
  questions.some(({ answer }) => !answer);

/** One stop on the way of a nomination; `prepare` is the cooperative's own. */
type Stop = {
  readonly stage: StageName | "prepare";
  readonly state: "done" | "current" | "todo" | "stopped";
};

/** Where a nomination is on its route: a planned one while it is still a draft. */
export const trackOf = (
  { state, ending, current, dossierVersion }: Nomination,
  route: readonly StageName[],
): readonly Stop[] => {
  const submitted = dossierVersion > 0;
  const prepare = (): Stop["state"] => {
    if (state === "draft" || state === "returned") return "current";
    return submitted ? "done" : "stopped";
  };
  const stop = (at: number): Stop["state"] => {
    if (ending === "decided") return "done";
    if (!submitted) return "todo";
    if (at < current) return "done";
    if (at > current) return "todo";
    return state === "closed" ? "stopped" : state === "returned" ? "todo" : "current";
  };
  return [
    { stage: "prepare", state: prepare() },
    ...route.map((stage, at) => ({ stage, state: stop(at) })),
  ];
};
