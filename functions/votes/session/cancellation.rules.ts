import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import { isOwnNominee, withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { SummaryWithCancellation } from "#schemas/votes/summary-with-cancellation.ts";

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
 * Lists earlier sessions on any of the same nominees that were cancelled after ballots were cast. The minutes report
 * them, and they prevent cancelling repeatedly to avoid a result.
 */
export function findEarlierCancellations(
  earlier: readonly Session[],
  selectedIds: ReadonlySet<string>,
): Pick<Session, "cancelledBefore"> {
  const cancellations = earlier.flatMap(({ state, cancelled, title, candidates }) =>
    state === "cancelled" &&
    cancelled?.cast !== undefined &&
    candidates.some(({ nominationId }) => selectedIds.has(nominationId))
      ? [{ ...cancelled, title }]
      : [],
  );
  return cancellations.length === 0 ? {} : { cancelledBefore: cancellations };
}

/** A cluster or bloc, with the units that are its members today, and its sessions in the season. */
type VotingGroup = Pick<Cluster, "allianceId"> & {
  readonly members: readonly Pick<Organisation, "id" | "kind" | "province">[];
  readonly sessions: readonly Session[];
};

/**
 * Whether only a ballot may decide on a nominee, because its last one was cancelled after voting began. Otherwise an
 * organiser could replace a vote that goes badly with a meeting. A group that has become too small for a secret ballot
 * may meet. Its members are counted, not its voters, so that emptying a seat avoids no ballot.
 */
export function mustRepeatBallot(group: VotingGroup, { id, nominee, province }: ListedNomination): boolean {
  const origin = { organisationId: nominee.organisationId, province };
  const mayVote = group.members.filter((unit) => !isOwnNominee(unit, origin, group));
  const own = group.sessions.filter(({ candidates }) => candidates.some(({ nominationId }) => nominationId === id));
  return mayVote.length >= sessionRules.minVotersForSecrecy && wasLastBallotCancelled(own);
}

/** `sessions` are those that listed one nominee. A session that was cancelled before any ballot does not count. */
export function wasLastBallotCancelled(sessions: readonly SummaryWithCancellation[]): boolean {
  const last = sessions
    .filter(({ state, cancelled }) => state !== "cancelled" || cancelled?.cast !== undefined)
    .toSorted((a, b) => a.opensAt.localeCompare(b.opensAt))
    .at(-1);
  return last?.state === "cancelled";
}
