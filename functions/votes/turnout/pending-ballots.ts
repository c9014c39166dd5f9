import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { roundCandidates, roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Candidate, Session, Voter } from "#schemas/votes/session.ts";
import { computePassRequirement, roundQuorum, ceilShare } from "../results/thresholds.rules.ts";
import { loadRoundElectorate } from "../seats/seats.ts";
import { sessionRule } from "../session/applicable-rule.rules.ts";
import { loadExcludedNominees } from "../session/session-nominations.ts";

/**
 * The voters who have not voted in the current round. `canCloseEarly` is true if their ballots cannot change any
 * result.
 */
type PendingBallots = { readonly voters: readonly Voter[]; readonly canCloseEarly: boolean };

/** Loads the voters who have not voted yet. The list must never be displayed, or decide who gets an email. */
export async function loadPendingBallots(
  deps: Pick<Deps, "ballotBoxes" | "nominations" | "seating">,
  storedSession: Session,
): Promise<PendingBallots> {
  const { id, round, opensAt } = storedSession;
  const session = await loadRoundElectorate(deps, storedSession, round);
  const all = roundVoters(session, round);
  const [{ gone }, ...votedFlags] = await Promise.all([
    loadExcludedNominees(deps, session, round),
    ...all.map(({ personId }) => deps.ballotBoxes.hasVoted(id, round, personId)),
  ]);
  const voters = all.filter((_voter, index) => votedFlags[index] !== true);
  const voted = new Set(all.filter((_voter, index) => votedFlags[index]).map(({ personId }) => personId));
  const day = toLocalDate(opensAt);
  return {
    voters,
    canCloseEarly: arePendingBallotsIrrelevant({ session, round, day, voted, gone }),
  };
}

/** What is known about an open round without decrypting any ballot. */
type OpenRoundFacts = {
  readonly session: Pick<Session, "electorate" | "candidates" | "results" | "flagPlaces" | "regulations" | "rules">;
  readonly round: number;
  readonly day: LocalDate;
  /** Ids of the people who have voted. */
  readonly voted: ReadonlySet<string>;
  /** Nominations that have left this body's vote. */
  readonly gone: ReadonlySet<string>;
};

/**
 * Whether the outstanding ballots cannot change any result, whatever the cast ballots say.
 *
 * It never reads ballots: an answer that changed after a known voter cast would reveal that voter's
 * choice. An outstanding ballot therefore matters as long as any remaining nominee has eligible
 * voters and could be chosen or returned. Frozen nominees count as remaining, because the desk may
 * unfreeze them before the round ends. It also ignores whose ballot is outstanding, which would
 * reveal who has not voted.
 */
export function arePendingBallotsIrrelevant(facts: OpenRoundFacts): boolean {
  const { session, round, day, voted, gone } = facts;
  const pending = roundVoters(session, round).filter(({ personId }) => !voted.has(personId));
  if (pending.length === 0) return true;
  const remaining = roundCandidates(session, round).filter(
    (candidate) => !gone.has(candidate.nominationId) && countEligibleVoters(session.electorate, candidate) > 0,
  );
  if (remaining.length === 0) return true;
  if (voted.size < roundQuorum(session, round, day)) return false;
  return !remaining.some((candidate) => canPassOrBeReturned(candidate, session, day));
}

const countEligibleVoters = (electorate: readonly Voter[], { nominationId }: Candidate): number =>
  electorate.filter(({ recusedFrom }) => !recusedFrom.includes(nominationId)).length;

function canPassOrBeReturned(candidate: Candidate, session: OpenRoundFacts["session"], day: LocalDate): boolean {
  const rule = sessionRule(session, candidate.award, day);
  const { mayVote, basis, passable } = computePassRequirement(candidate, session.electorate, rule);
  return passable || mayVote >= ceilShare(basis, rule.returning);
}
