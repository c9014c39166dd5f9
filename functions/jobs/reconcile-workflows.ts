import type { RedraftDeps } from "#functions/decisions/cancel/redraft-decision.ts";
import { finishAbandonedDraft } from "#functions/decisions/draft/finish-abandoned-draft.ts";
import { cancelIfNoAwardeesLeft } from "#functions/decisions/record/end-decision.ts";
import { restartDecisionWorkflow } from "#functions/decisions/record/restart-workflow.ts";
import { idleThresholdSeconds } from "#functions/nominations/stages/reconcile-nomination.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { recordWithdrawals, type WithdrawalDeps } from "#functions/votes/results/record-withdrawals.ts";
import { loadLogSince, startOfReview } from "#functions/votes/seats/changed-voters/load-voter-changes.ts";
import {
  refreshVoterChanges,
  type VoterChangeDeps,
} from "#functions/votes/seats/changed-voters/refresh-voter-changes.ts";
import { hasUntoldSuccessor, recordMissedHandovers } from "#functions/votes/seats/follow-seat-log.ts";
import { restartSessionWorkflow } from "#functions/votes/session/manage/restart-workflow.ts";
import { wakeSession } from "#functions/votes/session/manage/wake-session.ts";
import { followTieBreakerSeat } from "#functions/votes/tie/tie-breaker.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { createSweepSteps, type SweepSteps } from "./sweep-steps.ts";

type SessionDeps = WithdrawalDeps & VoterChangeDeps & Pick<Deps, "executions" | "links" | "publicUrl">;

/**
 * Reconciles unfinished sessions with their workflows: starts or restarts missing executions, and wakes those that
 * missed an act. A complete vote needs nothing, since its workflow counts at closing time. Also marks the nominees that
 * have left a vote, and follows the seats of voters and tie-breakers. Returns the number of sessions recovered.
 */
export async function reconcileSessions(
  deps: SessionDeps,
  { attempt, attemptEach }: SweepSteps = createSweepSteps(),
): Promise<number> {
  const unfinished = await deps.sessions.listUnfinished();
  const hasOpenVote = unfinished.some(({ state }) => state === "open");
  const loadSeatLog = () => loadLogSince(deps, startOfReview(deps.clock.now()));
  const seatLog = (hasOpenVote ? await attempt("Load seat log", loadSeatLog) : undefined) ?? [];

  const results = await attemptEach("Reconcile session", unfinished, ({ id }) => reconcileSession(deps, id, seatLog));
  return results.filter(Boolean).length;
}

async function reconcileSession(deps: SessionDeps, id: Id, seatLog: readonly SeatEvent[]): Promise<boolean> {
  const session = await refreshSession(deps, id, seatLog);
  return session ? recoverSessionWorkflow(deps, session) : false;
}

/** Applies the changes of seats and the withdrawals to a session. Undefined if it has finished since it was listed. */
async function refreshSession(deps: SessionDeps, id: Id, seatLog: readonly SeatEvent[]): Promise<Session | undefined> {
  // A session of an earlier release has no list of changed voters.
  const listed = await deps.sessions.find(id);
  if (listed && !listed.voterChanges) await refreshVoterChanges(deps, [listed]);

  const stored = await deps.sessions.find(id);
  if (!stored || stored.done) return undefined;

  const seated = stored.state === "open" ? await recordMissedHandovers(deps, stored, seatLog) : stored;
  return followTieBreakerSeat(deps, await recordWithdrawals(deps, seated));
}

/** Returns whether the workflow had to be woken, started or restarted. */
async function recoverSessionWorkflow(deps: SessionDeps, session: Session): Promise<boolean> {
  const { executions, clock } = deps;
  if (session.state === "cancelled" && session.taskToken === undefined) return false;

  const status = await executions.getStatus("session", session);
  if (status === "running") {
    if (await wakeSession(deps, session, await hasUntoldSuccessor(deps, session))) return true;
    if (!isLateToFinish(session, clock.now())) return false;
  }

  await restartSessionWorkflow(deps, session, status);
  return true;
}

/**
 * A workflow whose store lost its last commits waits with a token that the session no longer has. Only idempotent steps
 * follow the result, so a second execution can take them.
 */
function isLateToFinish({ state, results, chairDecision }: Session, now: Instant): boolean {
  if (state === "open" || state === "cancelled" || (state === "tied" && !chairDecision)) return false;
  const decidedAt = chairDecision?.at ?? results.at(-1)?.countedAt;
  return decidedAt !== undefined && decidedAt <= addSeconds(now, -idleThresholdSeconds);
}

/** Drafts each decision that these nominations were claimed for, once. */
export async function finishAbandonedDrafts(
  deps: RedraftDeps,
  claimed: readonly Nomination[],
  { attemptEach }: SweepSteps,
): Promise<void> {
  const onePerDecision = [...new Map(claimed.map((nomination) => [nomination.decisionId, nomination])).values()];
  await attemptEach("Finish abandoned draft", onePerDecision, (nomination) => finishAbandonedDraft(deps, nomination));
}

/**
 * Reconciles unfinished decisions with their workflows: delivers saved signatures, starts missing executions, restarts
 * ended ones, and cancels decisions without awardees. Returns the number of decisions changed.
 */
export async function reconcileDecisions(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "links" | "nominations">,
  { attemptEach }: SweepSteps = createSweepSteps(),
): Promise<number> {
  const open = await deps.decisions.listUnfinished();
  const reconcile = async (decision: Decision) =>
    (await cancelIfNoAwardeesLeft(deps, decision.id)) || reconcileDecisionWorkflow(deps, decision);
  const results = await attemptEach("Reconcile decision", open, reconcile);
  return results.filter(Boolean).length;
}

async function reconcileDecisionWorkflow(
  deps: Pick<Deps, "clock" | "decisions" | "executions">,
  decision: Decision,
): Promise<boolean> {
  const status = await deps.executions.getStatus("decision", decision);
  if (status === "running") return deliverApproval(deps, decision);

  await restartDecisionWorkflow(deps, decision, status);
  return true;
}

/** Returns whether the workflow was still waiting for the saved approval. */
async function deliverApproval(
  { executions }: Pick<Deps, "executions">,
  { state, taskToken }: Decision,
): Promise<boolean> {
  // Even a decision that is being issued: its workflow may have lost the commit of the approval.
  const isApproved = state === "approved" || state === "numbered" || state === "issued";
  if (!isApproved || taskToken === undefined) return false;

  return (await executions.resume(taskToken, { outcome: "approved" })) === "resumed";
}
