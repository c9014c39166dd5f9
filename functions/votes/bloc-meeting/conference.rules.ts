/* A cluster's conference is held to the quorum, share, recusals and places of its ballot. */

import { measureSupport } from "#schemas/rules/votes/support.rules.ts";
import { sum } from "#schemas/values/sum.ts";
import type { BlocMeeting, ConferenceTerms } from "#schemas/votes/bloc-meeting.ts";
import { allocatePlaces, type Standing, toContender } from "../results/ranking.rules.ts";
import { computePassRequirement, countVotes, requiredQuorum } from "../results/thresholds.rules.ts";

type Entry = BlocMeeting["entries"][number];

type ConferenceProblem =
  | { readonly kind: "quorum"; readonly count: number; readonly entry?: undefined }
  | {
      readonly kind: "tooManyVotes" | "tooFewVotes" | "tooFewPresent" | "outvoted" | "alliance" | "cooperative";
      readonly count: number;
      readonly entry: Entry;
    };

type EntryCount = {
  readonly agree: number;
  readonly basis: number;
  readonly needed: number;
  /** The alliances present that vote on it. */
  readonly cast: number;
  readonly support: number;
  /** Whether it could pass if every alliance were present. */
  readonly passable: boolean;
};

export function countEntry({ rule, alliances }: ConferenceTerms, entry: Entry): EntryCount {
  const { nominationId, allianceId, agree = 0 } = entry;
  const electorate = alliances.map(({ id }) => ({
    recusedFrom: id === allianceId ? [nominationId] : [],
  }));
  const voters = alliances.filter(({ id, isPresent }) => isPresent && id !== allianceId);
  // The threshold depends on who takes part, not on how they vote.
  const answers = voters.map(() => ({ nominationId, choice: "abstain" }) as const);
  const { basis, needed } = countVotes(entry, electorate, answers, rule);
  const votes = { agree, cast: voters.length };
  const { passable } = computePassRequirement(entry, electorate, rule);
  return { ...votes, basis, needed: Math.max(1, needed), support: measureSupport(rule, votes), passable };
}

export type CountedPlaces = NonNullable<BlocMeeting["departure"]>["counted"];

/**
 * Gives the free places as a ballot's count would, and returns its winners, best first, if the record's ranks differ.
 * Nominees with equal support may stand in either order.
 */
export function findDeparture(
  { conference, entries }: Pick<BlocMeeting, "conference" | "entries">,
  standings: readonly Standing[],
  freePlaces: number,
): CountedPlaces | undefined {
  if (!conference) return undefined;

  const { placesByKind } = conference;
  const passed = entries.filter(
    (entry) => !entry.withdrawn && (entry.agree ?? 0) >= countEntry(conference, entry).needed,
  );
  const byKind = Map.groupBy(passed, ({ placeKind = "cooperative" }) => (placesByKind ? placeKind : "cooperative"));

  const pools = [...byKind].map(([kind, rivals]) => {
    const places = placesByKind?.[kind] ?? freePlaces;
    const placed = placeRivals(conference, rivals, standings, places);
    return { differs: differsFromCount(conference, placed, places), winners: listWinners(placed) };
  });
  return pools.some(({ differs }) => differs) ? pools.flatMap(({ winners }) => winners) : undefined;
}

type Conference = NonNullable<BlocMeeting["conference"]>;

/** An entry of the record, with the place and the rank that a count gives it. */
type PlacedEntry = ReturnType<typeof placeRivals>[number];

function placeRivals(
  conference: Conference,
  rivals: readonly BlocMeeting["entries"][number][],
  standings: readonly Standing[],
  places: number,
) {
  const contenders = rivals.map((entry) => {
    const standing = standings.find(({ nominationId }) => nominationId === entry.nominationId);
    return toContender(standing ?? entry, conference.rule, countEntry(conference, entry));
  });
  const placements = allocatePlaces(contenders, { places, flags: places });
  return rivals.map((entry) => ({ entry, ...placements.get(entry.nominationId) }));
}

function differsFromCount(conference: Conference, placed: readonly PlacedEntry[], places: number): boolean {
  const ranked = placed.flatMap(({ entry }) =>
    entry.rank === undefined ? [] : { rank: entry.rank, ...countEntry(conference, entry) },
  );

  const leavesPlaceEmpty = ranked.length < Math.min(places, placed.length);
  const omitsWinner = placed.some(({ entry, place }) => entry.rank === undefined && place === "taken");
  const ranksLoser = placed.some(({ entry, place }) => entry.rank !== undefined && place === "beyond");
  const isOutOfOrder = ranked.some((one) =>
    ranked.some((other) => one.rank < other.rank && one.support < other.support),
  );
  return leavesPlaceEmpty || omitsWinner || ranksLoser || isOutOfOrder;
}

function listWinners(placed: readonly PlacedEntry[]) {
  return placed
    .filter(({ place }) => place !== "beyond")
    .toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0) || a.entry.nominationId.localeCompare(b.entry.nominationId))
    .map(({ entry, place }) => ({ nominationId: entry.nominationId, isTied: place === "tied" }));
}

export function findConferenceProblems({
  conference,
  entries,
}: Pick<BlocMeeting, "conference" | "entries">): ConferenceProblem[] {
  if (!conference) return [];
  const { rule, alliances, placesByKind } = conference;
  const quorum = requiredQuorum(rule, alliances.length);
  if (alliances.filter(({ isPresent }) => isPresent).length < quorum) return [{ kind: "quorum", count: quorum }];
  const remaining = entries.filter(({ withdrawn }) => !withdrawn);
  return remaining.flatMap((entry): ConferenceProblem[] => {
    const { agree, needed, cast, support, passable } = countEntry(conference, entry);
    const { rank, placeKind = "cooperative" } = entry;
    if (agree > cast) return [{ kind: "tooManyVotes", count: cast, entry }];
    // Absences alone would reject it, so the conference cannot decide on it.
    if (rule.ranking && passable && agree === cast && agree < needed)
      return [{ kind: "tooFewPresent", count: needed, entry }];
    if (rank === undefined) return [];
    if (agree < needed) return [{ kind: "tooFewVotes", count: needed, entry }];
    const rivals = remaining.filter((other) => !placesByKind || other.placeKind === placeKind);
    const ahead = rivals.filter((other) => other.rank !== undefined && other.rank < rank);
    if (placesByKind && ahead.length >= placesByKind[placeKind])
      return [{ kind: placeKind, count: placesByKind[placeKind], entry }];
    const passedOver = rivals
      .filter((other) => other.rank === undefined)
      .map((other) => countEntry(conference, other))
      .find((other) => other.support > support && other.agree >= other.needed);
    return passedOver ? [{ kind: "outvoted", count: passedOver.agree, entry }] : [];
  });
}

/**
 * Lists the unranked nominees with enough votes for a place that a withdrawn winner has left. Nobody moves up by
 * itself: they may be tied, and the signed minutes did not propose them.
 */
export function listRunnersUp({ conference, entries }: Pick<BlocMeeting, "conference" | "entries">): Entry[] {
  if (!conference) return [];
  const formerWinners = entries.filter(({ withdrawn, minutedRank }) => withdrawn && minutedRank !== undefined);
  return entries
    .filter(({ rank, withdrawn }) => rank === undefined && !withdrawn)
    .filter((entry) => formerWinners.some(({ placeKind }) => !conference.placesByKind || placeKind === entry.placeKind))
    .filter((entry) => (entry.agree ?? 0) >= countEntry(conference, entry).needed);
}

/** On a ballot a member agrees to no more nominees than there are flags. At a conference she may agree to all. */
export function findExcessVotes({ entries, present }: Pick<BlocMeeting, "entries" | "present">, flags: number) {
  const total = sum(entries.map(({ agree = 0 }) => agree));
  return total > present * flags ? { total, present, flags } : undefined;
}
