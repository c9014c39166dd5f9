import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadSeatedDeputies, loadSeatedMembers } from "../session/seated-members.ts";
import { loadExcludedNominees, loadExclusions } from "../session/session-nominations.ts";
import { updateSession } from "../session/update-session.ts";
import { buildWithdrawalMail } from "./withdrawal.mails.ts";
import { isResultPending, withMeetingWithdrawals, withWithdrawals } from "./withdrawal.rules.ts";

export type WithdrawalDeps = Pick<Deps, "clock" | "mailer" | "nominations" | "registry" | "sessions">;

/**
 * Marks the nominees that have left a session's vote, and notifies the members of an open round. The mark is stored on
 * the session, so that a ballot reads no nomination. Idempotent.
 */
export async function recordWithdrawals(deps: WithdrawalDeps, stored: Session): Promise<Session> {
  if (!isResultPending(stored)) return stored;
  const { gone } = await loadExcludedNominees(deps, stored, 1);
  let session = stored;
  const saved = await updateSession(deps, stored, (latest) => {
    session = latest;
    return withWithdrawals(latest, gone, deps.clock.now());
  });
  await notifyMembers(deps, saved ?? session);
  return saved ?? session;
}

/** Returns a meeting with the withdrawals that its stored record lacks. Undefined if there are none. */
export async function loadMeetingWithdrawals(
  deps: Pick<Deps, "nominations">,
  meeting: BlocMeeting,
): Promise<BlocMeeting | undefined> {
  if (meeting.state !== "waiting") return undefined;
  return withMeetingWithdrawals(meeting, (await loadExclusions(deps, meeting.entries)).gone);
}

/** Takes a nomination that was just withdrawn off the session or meeting that lists it, if any. */
export async function removeFromVote(
  deps: WithdrawalDeps,
  { id, seasonId, blocMeeting }: Pick<Nomination, "blocMeeting" | "id" | "seasonId">,
): Promise<void> {
  if (blocMeeting)
    return retryOnConflict(async () => {
      const meeting = await deps.sessions.findMeeting(blocMeeting.id);
      const marked = meeting && (await loadMeetingWithdrawals(deps, meeting));
      if (marked) await deps.sessions.saveMeeting(marked);
    });
  const unfinished = await deps.sessions.listUnfinished();
  for (const summary of unfinished.filter((item) => item.seasonId === seasonId)) {
    const session = await deps.sessions.find(summary.id);
    if (session?.candidates.some(({ nominationId }) => nominationId === id)) await recordWithdrawals(deps, session);
  }
}

const hasWithdrawalInOpenRound = ({
  state,
  round,
  withdrawn = [],
}: Pick<Session, "round" | "state" | "withdrawn">): boolean => state === "open" && withdrawn.at(-1)?.round === round;

async function notifyMembers(deps: WithdrawalDeps, session: Session): Promise<void> {
  if (!hasWithdrawalInOpenRound(session)) return;
  const members = await loadSeatedMembers(deps, session);
  await deps.mailer.send(...members.map((member) => buildWithdrawalMail(session, member)));
}

/** Left to `WatchOperation`, because neither a unit's pages nor the sweep may reach the ballot table. Idempotent. */
export async function notifyDeputiesOfWithdrawals(
  deps: Pick<Deps, "clock" | "mailer" | "registry" | "seating" | "sessions">,
  sessionId: Id,
): Promise<void> {
  // The lists are most of a session's size, and this runs every few minutes.
  const head = await deps.sessions.findHead(sessionId);
  if (head && !hasWithdrawalInOpenRound(head)) return;

  const session = await deps.sessions.find(sessionId);
  if (!session || !hasWithdrawalInOpenRound(session)) return;
  const deputies = await loadSeatedDeputies(deps, session);
  await deps.mailer.send(...deputies.map((deputy) => buildWithdrawalMail(session, deputy)));
}
