import { sessionListDigest, votersDigest, findBallotBoxProblem } from "#functions/votes/results/check-ballots.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { BallotBox } from "#schemas/ballots/ballot-box.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import { remainingCandidates, roundVoters, withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import { listDifferences } from "./differences.rules.ts";

/** The contents of a counted round's ballot box, as read for an audit. */
export type BoxContents = {
  readonly box: BallotBox;
  /** Person ids on the voter markers. `inPlace` counts the markers stored under their own person's key. */
  readonly markers: readonly string[];
  readonly inPlace: number;
  readonly encrypted: number;
  /** Number of ballots stored under an id that does not match the receipt. */
  readonly misplaced: number;
  /** The ballots that could be decrypted with the round's key. */
  readonly ballots: readonly Ballot[];
  /** Number of encrypted ballots without a valid signature. */
  readonly refused: number;
  /** Whether the box requires signed ballots. A box of data format 1 does not. */
  readonly isSigned: boolean;
};

/**
 * Checks a ballot box: voter markers against encrypted ballots, and both against the electorate and the recorded
 * result.
 */
export const checkBallotBox = (
  session: Session,
  result: SessionResult,
  contents: BoxContents,
  sha256: (text: string) => string,
): VerificationCheck => ({
  checked: `Ballot box of round ${result.round}: ${withCount(contents.markers.length, "voter marker")}, ${withCount(contents.encrypted, "sealed ballot")} and ${withCount(session.electorate.length, "member")} compared; ${contents.isSigned ? "the signature of every ballot checked" : "the ballots are unsigned (data format 1), so it cannot be proved that none was replaced before the count"}.`,
  differences: [
    ...(contents.refused > 0
      ? [
          `${withCount(contents.refused, "ballot was", "ballots were")} not cast through this system: its signature is missing`,
        ]
      : []),
    ...diffBoxCounts(session, result, contents),
    ...diffVoters(session, result, contents),
    ...diffNominees(session, result.round, contents),
    ...diffDigests(session, result, contents, sha256),
    ...diffCountValidation(session, result.round, contents),
  ],
});

function diffBoxCounts(session: Session, result: SessionResult, contents: BoxContents): string[] {
  const { box, markers, encrypted, ballots } = contents;
  const undecryptable = encrypted - ballots.length - contents.refused;
  return [
    ...listDifferences([
      { what: "state of the box", recorded: box.state, found: "closed" },
      { what: "voter markers", recorded: box.cast, found: markers.length },
      { what: "sealed ballots", recorded: box.cast, found: encrypted },
      { what: "ballots counted", recorded: result.present, found: encrypted },
      {
        what: "members who may vote",
        recorded: box.members,
        found: roundVoters(session, result.round).length,
      },
    ]),
    ...(undecryptable > 0
      ? [
          `${withCount(undecryptable, "sealed ballot")} cannot be decrypted with the round's key: the content was altered or belongs elsewhere`,
        ]
      : []),
  ];
}

function diffVoters(
  session: Session,
  { round, successions = [] }: SessionResult,
  { markers, inPlace }: BoxContents,
): string[] {
  const differences: string[] = [];

  const unrecorded = successions.filter(
    ({ personId, at }) => !session.passed?.some((handover) => handover.personId === personId && handover.at === at),
  ).length;
  if (unrecorded > 0)
    differences.push(`${withCount(unrecorded, "seat")} had a different voter, but the session records no handover`);

  const voterIds = new Set(roundVoters(session, round).map(({ personId }) => personId));
  const unknown = markers.filter((personId) => !voterIds.has(personId)).length;
  if (unknown > 0)
    differences.push(`${withCount(unknown, "voter marker does", "voter markers do")} not belong to an eligible voter`);

  const misplaced = markers.length - inPlace;
  if (misplaced > 0)
    differences.push(
      `${withCount(misplaced, "voter marker is", "voter markers are")} stored under another person's key`,
    );

  return differences;
}

/** Compares the nominees on the ballots with those on whom the marked voters may vote. */
function diffNominees(session: Session, round: number, { markers, encrypted, ballots }: BoxContents): string[] {
  // Missing ballots are reported by the other checks.
  const isComplete = markers.length === encrypted && encrypted === ballots.length;
  if (!isComplete) return [];

  const votersById = new Map(roundVoters(session, round).map((voter) => [voter.personId, voter]));
  const candidates = remainingCandidates(session, round);
  const eligible = markers.map((personId) => {
    const recused = votersById.get(personId)?.recusedFrom ?? [];
    return joinNominationIds(candidates.filter(({ nominationId }) => !recused.includes(nominationId)));
  });

  // A ballot has an answer on a withdrawn nominee only if it was cast before the withdrawal.
  const withdrawn = withdrawnIds(session, round);
  const answered = ballots.map(({ answers }) =>
    joinNominationIds(answers.filter(({ nominationId }) => !withdrawn.has(nominationId))),
  );

  if (hasSameItems(eligible, answered)) return [];
  return ["the nominees on the ballots differ from those the marked voters may vote on"];
}

/** Checks the hashes that the count recorded. A result of an earlier format may lack them. */
function diffDigests(
  session: Session,
  { voters, list }: SessionResult,
  { markers, misplaced }: BoxContents,
  sha256: (text: string) => string,
): string[] {
  const differences: string[] = [];
  if (voters !== undefined && voters !== votersDigest(markers, sha256))
    differences.push("the voter markers differ from the voters who were counted");
  if (list !== undefined && list !== sessionListDigest(session, sha256))
    differences.push("the members or nominees differ from those who were counted");

  // Ballot ids are derived from receipts only in results that have a list digest.
  if (list !== undefined && misplaced > 0)
    differences.push(
      `${withCount(misplaced, "ballot is", "ballots are")} stored under an id that does not match the receipt`,
    );

  return differences;
}

/** Runs the validation that the count itself applies to a ballot box. */
function diffCountValidation(session: Session, round: number, contents: BoxContents): string[] {
  if (contents.ballots.length < contents.encrypted) return [];
  const problem = findBallotBoxProblem(session, round, contents);
  return problem === undefined ? [] : [`the count would reject this box: ${problem}`];
}

const joinNominationIds = (items: readonly { readonly nominationId: string }[]): string =>
  items
    .map(({ nominationId }) => nominationId)
    .sort()
    .join(" ");

const hasSameItems = (left: readonly string[], right: readonly string[]): boolean =>
  canonicalJson([...left].sort()) === canonicalJson([...right].sort());
