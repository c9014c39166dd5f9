import type { OpinionScan, PinnedScan } from "#schemas/ballots/opinion.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { mayBeSamePerson } from "#schemas/rules/registry/same-person.rules.ts";
import { normaliseForMatch } from "#schemas/values/normalise-text.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";

/**
 * The status of a written opinion: read once (`entered`), read twice with differences (`differs`), or read twice
 * identically and waiting to be cast at closing (`agreed`).
 */
export type OpinionStatus = "entered" | "differs" | "agreed";

/** Returns a written opinion's status. It does not depend on whether the member has voted. */
export function getOpinionStatus({ ready, compared }: Pick<WrittenOpinion, "ready" | "compared">): OpinionStatus {
  if (ready !== undefined) return "agreed";
  return compared ? "differs" : "entered";
}

/**
 * A nominee on which two readings of an opinion differ. `other` is the other reader's reason, if only the reasons
 * differ.
 */
export type ReadingDifference =
  | { readonly nominationId: string; readonly part: "choice" }
  | { readonly nominationId: string; readonly part: "reason"; readonly other: string };

/**
 * Lists the nominees on which two readings of an opinion differ. Case and punctuation in reasons are ignored, and so
 * are withdrawn nominees, which only the earlier reading may have.
 */
export function compareReadings(
  own: readonly BallotAnswer[],
  other: readonly BallotAnswer[],
  withdrawn: ReadonlySet<string> = new Set(),
): ReadingDifference[] {
  const ids = new Set([...own, ...other].map(({ nominationId }) => nominationId));
  return [...ids.difference(withdrawn)].flatMap((nominationId): ReadingDifference[] => {
    const mine = own.find((answer) => answer.nominationId === nominationId);
    const theirs = other.find((answer) => answer.nominationId === nominationId);
    if (mine?.choice !== theirs?.choice) return [{ nominationId, part: "choice" }];
    if (mine?.choice !== "return" || theirs?.choice !== "return") return [];
    return normalizeReason(mine.reason) === normalizeReason(theirs.reason)
      ? []
      : [{ nominationId, part: "reason", other: theirs.reason }];
  });
}

const normalizeReason = (text: string): string =>
  normaliseForMatch(text)
    .replaceAll(/[^\p{L}\p{M}\p{N}]+/gu, " ")
    .trim();

/** Nobody checks their own opinion, even from a second account. */
export const isOwnOpinion = (member: Pick<Voter, "name" | "personId"> & Partial<Voter>, reader: Person): boolean =>
  member.personId === reader.id || mayBeSamePerson(member, reader);

export const findSecondReaderId = ({ compared, secondReaders }: WrittenOpinion): string | undefined =>
  compared?.by ?? secondReaders?.at(-1)?.personId;

/** Finds the latest scan that a first reader has uploaded in this round. A colleague's is not hers to open. */
export function findOwnScan(
  { results, round }: Session,
  scans: readonly OpinionScan[],
  opinion: WrittenOpinion | undefined,
  readerId: string,
): PinnedScan | undefined {
  // Scans are stored without their round. One from before the last count is an earlier round's secret vote.
  const previousCountAt = results.find((result) => result.round === round - 1)?.countedAt ?? "";
  // A scan from before data format 20 names no uploader, and belongs to whoever enters it.
  const isOwn = ({ uploadedBy }: OpinionScan) => (uploadedBy ?? opinion?.entered.by ?? readerId) === readerId;

  const last = scans.findLast((scan) => scan.state === "accepted" && scan.receivedAt > previousCountAt && isOwn(scan));
  if (last?.state !== "accepted") return undefined;
  const { sessionId: _session, personId: _person, receivedAt: _at, uploadedBy: _by, state: _state, ...pin } = last;
  return pin;
}

/** One entry in the log of an opinion's second readers. */
export type Naming = { readonly name: string; readonly namedBy: string; readonly at: Instant };
