import type { BallotBox } from "#schemas/ballots/ballot-box.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import {
  roundCandidates,
  hasLimitedPlaces,
  freePlacesInRound,
  roundVoters,
} from "#schemas/rules/votes/rounds.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";

/** A closed ballot box with its voter markers and decrypted ballots. */
export type OpenedBallotBox = {
  readonly box: BallotBox;
  /** Ids of the people who have a voter marker. */
  readonly markers: readonly string[];
  readonly ballots: readonly Ballot[];
};

/**
 * Returns the first inconsistency between a box, its voter markers, its ballots and the electorate, or undefined if
 * there is none. Detects ballots that were added, removed, duplicated or moved from another box.
 */
export function findBallotBoxProblem(
  session: Session,
  round: number,
  { box, markers, ballots }: OpenedBallotBox,
): string | undefined {
  const voters = roundVoters(session, round);
  const voterIds = new Set(voters.map(({ personId }) => personId));
  if (box.state !== "closed") return "the box is open";
  if (markers.length !== box.cast) return "the number of voter markers differs from the box's count";
  if (ballots.length !== box.cast) return "the number of ballots differs from the box's count";
  if (!markers.every((personId) => voterIds.has(personId)))
    return "a voter marker does not belong to an eligible voter";
  if (new Set(ballots.map(({ receipt }) => receipt)).size !== ballots.length) {
    return "a ballot is in the box twice";
  }
  if (!ballots.every((ballot) => ballot.sessionId === session.id && ballot.round === round)) {
    return "a ballot belongs to another session or round";
  }
  return ballots.every((ballot) => hasValidAnswers(session, round, ballot)) &&
    isWithinEligibleVoters(session, round, ballots)
    ? undefined
    : "a ballot contains answers that are not allowed";
}

function hasValidAnswers(session: Session, round: number, { answers }: Ballot): boolean {
  const candidates = roundCandidates(session, round);
  const places = freePlacesInRound(session, round);
  const ids = answers.map(({ nominationId }) => nominationId);
  const flags = candidates.filter(
    (candidate) =>
      hasLimitedPlaces(candidate) &&
      answers.some(({ nominationId, choice }) => nominationId === candidate.nominationId && choice === "agree"),
  );
  return (
    new Set(ids).size === ids.length &&
    ids.every((id) => candidates.some(({ nominationId }) => nominationId === id)) &&
    (places === undefined || flags.length <= places)
  );
}

/** Whether no nominee has more votes than there are members eligible to vote on it. */
const isWithinEligibleVoters = (session: Session, round: number, ballots: readonly Ballot[]): boolean =>
  roundCandidates(session, round).every(({ nominationId }) => {
    const eligible = session.electorate.filter(({ recusedFrom }) => !recusedFrom.includes(nominationId));
    const entries = ballots.filter(({ answers }) => answers.some((answer) => answer.nominationId === nominationId));
    return entries.length <= eligible.length;
  });

/**
 * Detects tampering with a box of signed ballots: counts those with an invalid signature and those unmatched by voter
 * markers. Returns undefined if every voter has a valid ballot. Other inconsistencies, such as disallowed answers, are
 * left to `findBallotBoxProblem`.
 */
export function detectBoxTampering(
  { box, markers, ballots }: OpenedBallotBox,
  refused: number,
): SessionResult["damage"] {
  const unmatched = Math.max(Math.abs(markers.length - ballots.length), Math.abs(box.cast - ballots.length));
  return refused > 0 || unmatched > 0 ? { refused, unmatched } : undefined;
}

/** Hashes a session's electorate and nominees. Stored with each result, so that later changes are detectable. */
export const sessionListDigest = (
  { electorate, candidates }: Pick<Session, "electorate" | "candidates">,
  sha256: (text: string) => string,
): string => sha256(canonicalJson({ electorate, candidates }));

/**
 * Computes the opening digest of older sessions, which covers only the electorate, nominees, opening time and flag
 * quota.
 */
export const legacyOpeningDigest = (
  { electorate, candidates, opensAt, flagPlaces }: Session,
  sha256: (text: string) => string,
): string => sha256(canonicalJson({ electorate, candidates, opensAt, flagPlaces }));

/**
 * Hashes the ids of those who voted in a round. Stored with the result, so that later changes to the voter markers are
 * detectable.
 */
export const votersDigest = (markers: readonly string[], sha256: (text: string) => string): string =>
  sha256(canonicalJson([...markers].sort()));
