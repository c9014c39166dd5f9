import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";

/** `voted`: the person is one of the voters. `again`: an earlier session on the same nominees was cancelled. */
export type CancelRestriction = "voted" | "again";

/**
 * Returns why a person may cancel a session only while its box is empty, if that is so. Otherwise they could cancel to
 * avoid a result.
 */
export function findCancelRestriction(session: Session, personId: string): CancelRestriction | undefined {
  // First, because the other refusal sends a voter to the desk, which could not cancel either.
  if (session.cancelledBefore) return "again";
  const voters = roundVoters(withCurrentHolders(session), 1);
  return voters.some((voter) => voter.personId === personId) ? "voted" : undefined;
}

/**
 * Whether the last ballot on a nominee was cancelled after voting began. Only another ballot may then decide, or an
 * organiser could replace a vote that goes badly with a meeting.
 */
export function mustRepeatBallot(sessions: readonly Session[], nominationId: string): boolean {
  const last = sessions
    .filter(({ candidates }) => candidates.some((one) => one.nominationId === nominationId))
    .filter(({ state, cancelled }) => state !== "cancelled" || cancelled?.cast !== undefined)
    .toSorted((a, b) => a.opensAt.localeCompare(b.opensAt))
    .at(-1);
  return last?.state === "cancelled";
}
