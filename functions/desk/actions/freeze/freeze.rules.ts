import { resumeAfterHold, freezeEventKinds } from "#functions/nominations/eligibility/freeze.rules.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { EventContent, NewEvent, NominationEvent } from "#schemas/nominations/event.ts";
import type { Freeze, FreezeOutcome } from "#schemas/nominations/freeze.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";

/** Whether to freeze a nomination or lift its freeze. */
export type FreezeActionName = "freeze" | "lift";

/** A validated request to freeze a nomination or lift its freeze. */
export type FreezeAction =
  | { readonly act: "freeze"; readonly mark: Omit<Freeze, "at" | "by"> }
  | { readonly act: "lift"; readonly outcome: FreezeOutcome; readonly note: string };

export const keepsFreeze = (action: FreezeAction): boolean => action.act === "lift" && action.outcome === "violation";

/** How a nomination's freeze changed since the form was shown: not at all, by this same action, or by another. */
type FreezeChange = "nothing" | "the same" | "something else";

/**
 * Distinguishes a duplicate submission from a conflicting change to a nomination's freeze. `shown` is the nomination's
 * event count when the form was shown.
 */
export function detectFreezeChange(
  events: readonly NominationEvent[],
  shown: number,
  action: FreezeAction,
  personId: string,
): FreezeChange {
  const laterEvents = events.filter(({ number, kind }) => number > shown && freezeEventKinds.includes(kind));
  const [first, ...others] = laterEvents;
  if (!first) return "nothing";
  return others.length === 0 && isSameAction(first, action, personId) ? "the same" : "something else";
}

function isSameAction({ kind, facts, actor }: NominationEvent, action: FreezeAction, personId: string): boolean {
  if (actor.kind !== "person" || actor.personId !== personId) return false;
  if (action.act === "lift") {
    const { outcome, note } = action;
    return facts.outcome === outcome && facts.note === note;
  }
  const { mark } = action;
  return kind === "frozen" && facts.freeze === mark.kind && facts.paper === mark.paper && facts.note === mark.note;
}

/** A nomination after a freeze action, with the event to record. */
type FreezeUpdate = {
  readonly after: Nomination;
  readonly event: NewEvent;
};

/**
 * Computes the result of freezing a nomination or lifting its freeze. Lifting ensures that the holder has enough time
 * left.
 */
export function applyFreezeAction(
  nomination: Nomination,
  stage: StageRecord | undefined,
  action: FreezeAction,
  { seat, at }: { readonly seat: PersonRole; readonly at: Instant },
): FreezeUpdate {
  const event = { ...buildFreezeEvent(nomination, stage, action), at, actor: actorFromSeat(seat) };
  if (action.act === "freeze") {
    const frozen = { ...action.mark, at, by: seat.personId };
    return { after: { ...nomination, frozen, updatedAt: at }, event };
  }
  const { frozen, ...unfrozen } = nomination;
  if (frozen && keepsFreeze(action))
    return { after: { ...nomination, frozen: { ...frozen, violationFoundAt: at }, updatedAt: at }, event };
  return { after: resumeAfterHold(nomination, unfrozen, stage, at), event };
}

/** Builds the audit event's kind and facts for a freeze action. */
function buildFreezeEvent(
  { frozen }: Pick<Nomination, "frozen">,
  stage: Pick<StageRecord, "stage"> | undefined,
  action: FreezeAction,
): EventContent {
  const stageFact = stage ? { stage: stage.stage } : {};
  if (action.act === "lift") {
    const { outcome, note } = action;
    const paper = frozen ? { paper: frozen.paper } : {};
    return {
      kind: keepsFreeze(action) ? "violation-found" : "unfrozen",
      facts: { ...stageFact, ...paper, outcome, note },
    };
  }
  const { kind, paper, number, date, note } = action.mark;
  return {
    kind: "frozen",
    facts: {
      ...stageFact,
      freeze: kind,
      paper,
      note,
      ...(number !== undefined && { paperNumber: number }),
      ...(date !== undefined && { paperDate: date }),
    },
  };
}
