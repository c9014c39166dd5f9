import type { NominationEvent } from "../../schemas/event.ts";
import type { Freeze } from "../../schemas/freeze.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { after } from "../../schemas/values/dates.ts";
import { lateDue } from "../../schemas/values/working-days.ts";

/** The desk's mark on a nomination that is not to be gone on with; nothing for one that has ended. */
export const freezeOf = ({
  state,
  frozen,
}: Pick<Nomination, "state" | "frozen">): Freeze | undefined =>
  state === "closed" ? undefined : frozen;

/** What keeps a nomination where it is. */
type Resting = Pick<Nomination, "frozen" | "objected" | "state">;

/** Since when a nomination has to stay where it is: by the desk's mark, or until an objection is answered. */
export const restsSince = ({ state, frozen, objected }: Resting): Instant | undefined =>
  state === "closed"
    ? undefined
    : [frozen?.at, objected].filter((since) => since !== undefined).toSorted()[0];

/** Whether a nomination has to stay where it is until the desk lets it go on. */
export const isFrozen = (nomination: Resting): boolean => restsSince(nomination) !== undefined;

/** A nomination that goes on after a rest, with time enough for whoever holds it. */
export const goingOn = (
  nomination: Nomination,
  stage: StageRecord | undefined,
  at: Instant,
): { readonly after: Nomination; readonly stage?: StageRecord } => {
  if (!stage || stage.answer) return { after: { ...nomination, updatedAt: at } };
  const due = lateDue(stage, at);
  return { after: { ...nomination, due, updatedAt: at }, stage: { ...stage, due } };
};

type Chain = readonly Pick<NominationEvent, "kind" | "at">[];

/** An event bears the moment before it is written; by then a function's time is over. */
const secondsToWrite = 60;

/** Whether a chain says that its nomination was frozen at a moment, or just before it. */
export const mayHaveBeenFrozen = (events: Chain, moment: Instant): boolean =>
  frozenAt(events, moment) || frozenAt(events, after(moment, -secondsToWrite));

/** Whether a chain says that its nomination was frozen at a moment, and whoever looked then saw it. */
export const wasFrozen = (events: Chain, moment: Instant): boolean =>
  frozenAt(events, moment) && frozenAt(events, after(moment, -secondsToWrite));

const frozenAt = (events: Chain, moment: Instant): boolean => {
  const kinds = events.filter(({ at }) => at <= moment).map(({ kind }) => kind);
  const many = (wanted: (typeof kinds)[number]) => kinds.filter((kind) => kind === wanted).length;
  return (
    kinds.findLast((kind) => kind === "frozen" || kind === "unfrozen") === "frozen" ||
    many("objected") > many("objection-answered")
  );
};
