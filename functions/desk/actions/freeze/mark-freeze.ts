import { findActiveDecision } from "#functions/decisions/record/listed-nominations.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { detectFreezeChange, type FreezeAction, applyFreezeAction } from "./freeze.rules.ts";

/** A freeze action and its actor. `shown` is the nomination's event count when the form was shown. */
type FreezeCommand = {
  readonly nominationId: Id;
  readonly seat: PersonRole;
  readonly shown: number;
  readonly action: FreezeAction;
  /** Builds the notification emails for the updated nomination. */
  readonly buildMails: (nomination: Nomination, stage: StageRecord | undefined) => Promise<Mail[]>;
};

/** `repeated`: the same submission was already applied. `stale`: the freeze changed after the form was shown. */
type FreezeResult = {
  readonly outcome: "done" | "repeated" | "stale" | "not-under-way";
  readonly nomination: Nomination;
  /** The nomination's current stage; undefined between stages. */
  readonly stage: Pick<StageRecord, "holder" | "kind"> | undefined;
};

/**
 * Freezes a nomination or lifts its freeze, leaving stage and holder unchanged. Idempotent per form submission, and
 * retried on a write conflict.
 */
export function saveFreezeAction(
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations">,
  command: FreezeCommand,
): Promise<FreezeResult> {
  return retryOnConflict(() => attemptFreezeAction(deps, command));
}

async function attemptFreezeAction(
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations">,
  { nominationId, seat, shown, action, buildMails }: FreezeCommand,
): Promise<FreezeResult> {
  const { nominations, clock, mailer } = deps;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);
  const currentStage = await nominations.findStage(nominationId, nomination.visit);
  const events = await nominations.listEvents(nominationId);
  const leaveUnchanged = (outcome: FreezeResult["outcome"]) => ({ outcome, nomination, stage: currentStage });

  const change = detectFreezeChange(events, shown, action, seat.personId);
  if (change === "the same") return leaveUnchanged("repeated");
  if (nomination.state === "closed" || nomination.state === "draft") return leaveUnchanged("not-under-way");

  const decision = await findActiveDecision(deps, nomination);
  // Once its decision is numbered or confirmed, it is too late to freeze a nomination.
  const isDecisionFinal = (decision?.number ?? decision?.signedCopy) !== undefined;
  if (action.act === "freeze" && isDecisionFinal) return leaveUnchanged("not-under-way");

  const matchesState = (action.act === "freeze") === (nomination.frozen === undefined);
  if (change !== "nothing" || !matchesState) return leaveUnchanged("stale");

  const next = applyFreezeAction(nomination, currentStage, action, { seat, at: clock.now() });
  const mails = await buildMails(next.after, currentStage);
  const saved = await saveEdit(deps, {
    before: nomination,
    after: next.after,
    listedIn: decision,
    events: [next.event],
    mails,
  });
  await mailer.sendQueued(...mails);

  return { outcome: "done", nomination: saved, stage: currentStage };
}
