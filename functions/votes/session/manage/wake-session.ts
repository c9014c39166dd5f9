import { reportResumeFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Instant } from "#schemas/primitives.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";

type WakeDeps = Pick<Deps, "clock" | "executions">;

/**
 * Tells a session's workflow what its record now says, and returns whether the workflow was still waiting for that.
 * An extension, an early close or a cancellation first changes the ballot box and the session in one transaction.
 * With `hasUntoldSuccessor`, an open round repeats its invitations even if it was not extended.
 */
export async function wakeSession(deps: WakeDeps, session: Session, hasUntoldSuccessor = false): Promise<boolean> {
  const signal = findEnding(session) ?? findReinvitation(session, hasUntoldSuccessor, deps.clock.now());
  if (!signal || session.taskToken === undefined) return false;

  return (await deps.executions.resume(session.taskToken, signal)) === "resumed";
}

/** Only reports a failure, because the act is saved and the sweep wakes the workflow again. */
export async function tryWakeSession(deps: WakeDeps, session: Session): Promise<void> {
  try {
    await wakeSession(deps, session);
  } catch (error) {
    reportResumeFailure(error, session.id);
  }
}

function findEnding({ state, round, chairDecision, closedEarly }: Session) {
  if (state === "cancelled") return { outcome: "cancelled" };
  if (state === "tied" && chairDecision) return { outcome: "settled" };
  if (state === "open" && closedEarly?.round === round) return { outcome: "closed-early" };
  return undefined;
}

/** After `extended`, the workflow runs `InviteVoters` again, which sends only the emails that are missing. */
function findReinvitation(session: Session, hasUntoldSuccessor: boolean, now: Instant) {
  const { state, closesAt, hasUntoldExtension = false } = session;
  const acceptsBallots = state === "open" && closesAt > now;
  if (!acceptsBallots || !(hasUntoldExtension || hasUntoldSuccessor)) return undefined;

  return { outcome: "extended", secondsToAnswer: secondsBetween(now, closesAt) };
}
