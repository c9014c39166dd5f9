import { NotFound } from "#functions/platform/pure/errors.ts";
import { reportResumeFailure } from "#functions/platform/report-failure.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DecisionCancellation } from "#schemas/decision-cancellation.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id } from "#schemas/primitives.ts";
import { extendForRedraft } from "../cancel/extend-for-redraft.ts";
import { isUnsigned } from "../external/signing.rules.ts";

/** `already`: cancelled earlier. `signed`: the signature came first, so the decision will be issued. */
type CancelOutcome = "cancelled" | "already" | "signed";

/**
 * Cancels an unsigned decision: voids its links, ends its workflow, and releases its nominations and any decision it
 * was to amend. `mails` are queued with the cancellation. Idempotent.
 */
export async function cancelUnsignedDecision(
  deps: Pick<Deps, "decisions" | "executions" | "links" | "nominations">,
  id: Id,
  cancellation: DecisionCancellation,
  mails: readonly Mail[] = [],
): Promise<CancelOutcome> {
  const { outcome, decision } = await saveCancellation(deps.decisions, id, cancellation, mails);
  if (outcome === "signed") return outcome;
  await deps.links.revoke(id, "cancelled");
  await resumeDecisionWorkflow(deps, decision);
  await extendForRedraft(deps, decision);
  return outcome;
}

const saveCancellation = (
  decisions: Deps["decisions"],
  id: Id,
  cancelled: DecisionCancellation,
  mails: readonly Mail[],
): Promise<{ readonly outcome: CancelOutcome; readonly decision: Decision }> =>
  retryOnConflict(async () => {
    const decision = await decisions.find(id);
    if (!decision) throw new NotFound(`Decision ${id} was not found`);
    if (decision.state === "cancelled") return { outcome: "already", decision };
    const isOpen = cancelled.why === "by-desk" ? isUnsigned(decision) : decision.state === "waiting";
    if (!isOpen) return { outcome: "signed", decision };
    const ended: Decision = { ...decision, state: "cancelled", cancelled };
    await decisions.saveMany([ended, ...(await loadReleasedOriginal(decisions, decision))], mails);
    return { outcome: "cancelled", decision: ended };
  });

/** Returns the decision that this one was to amend, with `pending` cleared; empty if there is none. */
async function loadReleasedOriginal({ find }: Deps["decisions"], { id, amends }: Decision): Promise<Decision[]> {
  const original = amends && (await find(amends.decisionId));
  if (original?.pending !== id) return [];
  const { pending: _pending, ...withoutPending } = original;
  return [withoutPending];
}

/** Only reports a failure, because the state is saved and the sweep resumes the workflow again. */
export async function resumeDecisionWorkflow(deps: Pick<Deps, "executions">, decision: Decision): Promise<void> {
  try {
    await deliverDecisionState(deps, decision);
  } catch (error) {
    reportResumeFailure(error, decision.id);
  }
}

/** Resumes the workflow of an approved or cancelled decision. */
export async function deliverDecisionState(
  { executions }: Pick<Deps, "executions">,
  { state, resumed, taskToken }: Decision,
): Promise<void> {
  if (resumed || taskToken === undefined) return;
  if (state === "approved" || state === "cancelled") await executions.resume(taskToken, { outcome: state });
}

/**
 * Cancels an unsigned decision whose nominations have all closed, so that the signer is not reminded of an empty list.
 * Amendments are exempt, since their nominations are always closed. Returns whether it cancelled the decision.
 */
export async function cancelIfNoAwardeesLeft(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "links" | "nominations">,
  id: Id,
): Promise<boolean> {
  const decision = await deps.decisions.find(id);
  if (!decision || !(await hasNoAwardeesLeft(deps, decision))) return false;
  const at = deps.clock.now();
  const cancellation = { at, why: "nobody-left", by: { kind: "system" } } as const;
  return (await cancelUnsignedDecision(deps, id, cancellation)) === "cancelled";
}

async function hasNoAwardeesLeft(
  { nominations }: Pick<Deps, "nominations">,
  { state, amends, awardees }: Decision,
): Promise<boolean> {
  if (state !== "waiting" || amends) return false;
  const found = await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
  return found.every((nomination) => nomination.state === "closed");
}
