import type { EventKind, NominationEvent } from "#schemas/nominations/event.ts";
import type { Freeze } from "#schemas/nominations/freeze.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { type HoldFields, onHoldSince } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { buildHoldExtension } from "#schemas/rules/held-days.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";

/** Returns the freeze that the desk placed on a nomination; undefined if there is none or the nomination is closed. */
export const activeFreeze = ({ state, frozen }: Pick<Nomination, "state" | "frozen">): Freeze | undefined =>
  state === "closed" ? undefined : frozen;

/** Only a hold affects a count or an approved decision. For tasks, queues and deadlines, call `isBlocked`. */
export const isFrozen = (nomination: HoldFields): boolean => onHoldSince(nomination) !== undefined;

/** Gives time back at the end of a block, which `blocked` still has and `nomination` no longer has. */
export function resumeAfterHold(
  blocked: Nomination,
  nomination: Nomination,
  stage: StageRecord | undefined,
  at: Instant,
): Nomination {
  if (!stage || stage.answer) return { ...nomination, updatedAt: at };

  // A hold costs the desk none of the time after the council's day, so its days are added to the vote's own deadline.
  const council = nomination.wait?.council;
  const extension = buildHoldExtension(blocked, { ...stage, due: council?.ownDue ?? stage.due }, at);
  const due = extension.to > stage.due ? extension.to : stage.due;

  const extended = extendDeadline(nomination, { ...extension, to: due });
  const wait = { ...extended.wait, ...(council && { council: { ...council, ownDue: extension.to } }) };
  return { ...extended, wait, updatedAt: at };
}

export const freezeEventKinds: readonly EventKind[] = ["frozen", "unfrozen", "violation-found"];

type EventHistory = readonly Pick<NominationEvent, "kind" | "at">[];

/** Longest gap between an event's timestamp and its write; the function has timed out by then. */
const maxWriteDelaySeconds = 60;

/** Checks whether the events show a nomination as frozen at `moment` or just before it, allowing for write delay. */
export const mayHaveBeenFrozen = (events: EventHistory, moment: Instant): boolean =>
  isFrozenAt(events, moment) || isFrozenAt(events, addSeconds(moment, -maxWriteDelaySeconds));

/**
 * Checks whether the events show a nomination as frozen at `moment`, and early enough that a read then must have seen
 * it.
 */
export const wasCertainlyFrozen = (events: EventHistory, moment: Instant): boolean =>
  isFrozenAt(events, moment) && isFrozenAt(events, addSeconds(moment, -maxWriteDelaySeconds));

function isFrozenAt(events: EventHistory, moment: Instant): boolean {
  const kinds = events.filter(({ at }) => at <= moment).map(({ kind }) => kind);
  const countOf = (eventKind: (typeof kinds)[number]) => kinds.filter((kind) => kind === eventKind).length;
  return (
    kinds.findLast((kind) => kind === "frozen" || kind === "unfrozen") === "frozen" ||
    countOf("objected") > countOf("objection-answered") ||
    countOf("refusal-proposed") > countOf("refusal-dropped")
  );
}
