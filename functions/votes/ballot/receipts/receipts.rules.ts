import { BallotReceipt } from "#schemas/ballots/ballot.ts";
import { voteRules } from "#schemas/catalogue/votes/vote-rules.ts";
import { Id } from "#schemas/primitives.ts";
import { remainingCandidates, roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { VoteChoice } from "#schemas/votes/ballot-answer.ts";
import type { Session, SessionResult } from "#schemas/votes/session.ts";
import { mayHaveEmailedReceipts } from "../../results/secrecy.rules.ts";

/** The vote published under a ballot's code for one nominee. `choice` is undefined if the ballot has none. */
type CountedVote = {
  readonly nominationId: Id;
  readonly name: string;
  readonly code: string;
  readonly choice: VoteChoice | undefined;
};

/**
 * The status of the ballot that a receipt belongs to. `missing`: it was cast but is not in the published result.
 * `counted-in-secret`: it was counted, but the receipt may have been emailed.
 */
export type ReceiptStatus =
  | { readonly status: "unknown" }
  | { readonly status: "waiting" | "cancelled" | "missing" | "counted-in-secret"; readonly round: number }
  | {
      readonly status: "counted";
      readonly round: number;
      readonly votes: readonly CountedVote[];
    };

/** Every round number in which a receipt can have been issued, in any session. */
export const receiptRounds: readonly number[] = Array.from(
  { length: Math.max(...voteRules.map(({ rounds }) => rounds)) },
  (_, index) => index + 1,
);

/**
 * Returns the status of a receipt's ballot. Before the announcement it says only whether the ballot is in a box;
 * afterwards it includes the votes published under the codes derived from the receipt.
 */
export function getReceiptStatus(
  session: Session,
  roundsWithBallot: readonly number[],
  codeFor: (nominationId: string) => string,
): ReceiptStatus {
  const [castRound] = roundsWithBallot;
  if (session.state !== "announced") {
    if (castRound === undefined) return { status: "unknown" };
    return { status: session.state === "cancelled" ? "cancelled" : "waiting", round: castRound };
  }
  const counted = session.results
    .map((result) => ({ round: result.round, votes: findPublishedVotes(result, codeFor) }))
    .find(({ votes }) => votes.some(({ choice }) => choice !== undefined));
  if (counted) return describeCounted(session, counted.round, counted.votes);
  if (castRound === undefined) return { status: "unknown" };
  const result = session.results.find(({ round }) => round === castRound);
  return result && mayHaveEmptyBallots(session, result)
    ? describeCounted(session, castRound, findPublishedVotes(result, codeFor))
    : { status: "missing", round: castRound };
}

const describeCounted = (session: Session, round: number, votes: readonly CountedVote[]): ReceiptStatus =>
  mayHaveEmailedReceipts(session, round) ? { status: "counted-in-secret", round } : { status: "counted", round, votes };

/** Whether withdrawals left a member without a nominee. Such a ballot publishes no vote. */
const mayHaveEmptyBallots = (session: Session, { round, damage }: SessionResult): boolean =>
  damage === undefined &&
  roundVoters(session, round).some(({ recusedFrom }) =>
    remainingCandidates(session, round).every(({ nominationId }) => recusedFrom.includes(nominationId)),
  );

const findPublishedVotes = ({ candidates }: SessionResult, codeFor: (nominationId: string) => string): CountedVote[] =>
  candidates.map(({ name, nominationId, entries }) => {
    const code = codeFor(nominationId);
    return {
      nominationId,
      name,
      code,
      choice: entries.find((entry) => entry.code === code)?.choice,
    };
  });

/**
 * Normalises a receipt code entered by a user, ignoring case, spaces and dashes. Returns undefined if it is malformed.
 */
export const parseReceipt = (input: string): string | undefined =>
  BallotReceipt.safeParse(
    input
      .normalize("NFKC")
      .replace(/[\s\p{Pd}\p{Cf}_.·]/gu, "")
      .toUpperCase(),
  ).data;

/** Groups a receipt's characters in fours, to be copied by hand. */
export const formatReceipt = (receipt: string): string => receipt.replaceAll(/(.{4})(?=.)/gu, "$1 ");

/** Extracts a session id from user input: the id itself, or any URL that contains it. */
export function parseSessionId(input: string): Id | undefined {
  const [code] = /(?<![a-z0-9-])s-[0-9a-z]{16}(?![a-z0-9])/.exec(input.toLowerCase()) ?? [];
  return Id.safeParse(code).data;
}
