/* A cluster's conference is held to the quorum, share, recusals and places of its ballot. */

import type { BlocMeeting, ConferenceTerms } from "#schemas/votes/bloc-meeting.ts";
import { allocatePlaces, type Standing, toContender } from "../results/ranking.rules.ts";
import { countVotes, requiredQuorum } from "../results/thresholds.rules.ts";

type Entry = BlocMeeting["entries"][number];

export type ConferenceProblem =
  | { readonly kind: "quorum"; readonly count: number; readonly entry?: undefined }
  | {
      readonly kind: "tooManyVotes" | "tooFewVotes" | "outvoted" | "alliance" | "cooperative";
      readonly count: number;
      readonly entry: Entry;
    };

type EntryCount = {
  readonly agree: number;
  readonly basis: number;
  readonly needed: number;
  readonly mayVote: number;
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
  return { agree, basis, needed: Math.max(1, needed), mayVote: voters.length };
}

export type CountedPlaces = NonNullable<BlocMeeting["departure"]>["counted"];

/**
 * Gives the free places as a ballot's count would, and returns its winners, best first, if the record's
 * ranks differ. Nominees with equal votes may stand in either order.
 */
export function findDeparture(
  { conference, entries }: Pick<BlocMeeting, "conference" | "entries">,
  standings: readonly Standing[],
  freePlaces: number,
): CountedPlaces | undefined {
  if (!conference) return undefined;
  const { rule, placesByKind } = conference;
  const passed = entries.filter(
    (entry) => !entry.withdrawn && (entry.agree ?? 0) >= countEntry(conference, entry).needed,
  );
  const byKind = Map.groupBy(passed, ({ placeKind = "cooperative" }) => (placesByKind ? placeKind : "cooperative"));
  const pools = [...byKind].map(([kind, rivals]) => {
    const places = placesByKind?.[kind] ?? freePlaces;
    const contenders = rivals.map(({ nominationId, agree = 0 }) =>
      toContender(standings.find((one) => one.nominationId === nominationId) ?? { nominationId }, rule, agree),
    );
    const placements = allocatePlaces(contenders, { places, flags: places });
    const placed = rivals.map((entry) => ({ entry, ...placements.get(entry.nominationId) }));
    const ranked = rivals.flatMap(({ rank, agree = 0 }) => (rank === undefined ? [] : { rank, agree }));
    const differs =
      ranked.length < Math.min(places, rivals.length) ||
      placed.some(({ entry, place }) => place === (entry.rank === undefined ? "taken" : "beyond")) ||
      ranked.some((one) => ranked.some((other) => one.rank < other.rank && one.agree < other.agree));
    const counted = placed
      .filter(({ place }) => place !== "beyond")
      .toSorted((a, b) => (a.rank ?? 0) - (b.rank ?? 0) || a.entry.nominationId.localeCompare(b.entry.nominationId))
      .map(({ entry, place }) => ({ nominationId: entry.nominationId, isTied: place === "tied" }));
    return { differs, counted };
  });
  return pools.some(({ differs }) => differs) ? pools.flatMap(({ counted }) => counted) : undefined;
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
    const { agree, needed, mayVote } = countEntry(conference, entry);
    const { rank, placeKind = "cooperative" } = entry;
    if (agree > mayVote) return [{ kind: "tooManyVotes", count: mayVote, entry }];
    if (rank === undefined) return [];
    if (agree < needed) return [{ kind: "tooFewVotes", count: needed, entry }];
    const rivals = remaining.filter((other) => !placesByKind || other.placeKind === placeKind);
    const ahead = rivals.filter((other) => other.rank !== undefined && other.rank < rank);
    if (placesByKind && ahead.length >= placesByKind[placeKind])
      return [{ kind: placeKind, count: placesByKind[placeKind], entry }];
    const passedOver = rivals
      .filter((other) => other.rank === undefined)
      .map((other) => countEntry(conference, other))
      .find((other) => other.agree > agree && other.agree >= other.needed);
    return passedOver ? [{ kind: "outvoted", count: passedOver.agree, entry }] : [];
  });
}
