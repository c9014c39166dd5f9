/* A cluster's conference is held to the quorum, share, recusals and places of its ballot. */

import type { BlocMeeting, ConferenceTerms } from "../../../schemas/votes/bloc-meeting.ts";
import { countVotes, requiredQuorum } from "../results/thresholds.rules.ts";

type Entry = BlocMeeting["entries"][number];

export type ConferenceFault =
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

export function findConferenceFaults({
  conference,
  entries,
}: Pick<BlocMeeting, "conference" | "entries">): ConferenceFault[] {
  if (!conference) return [];
  const { rule, alliances, placesByKind } = conference;
  const quorum = requiredQuorum(rule, alliances.length);
  if (alliances.filter(({ isPresent }) => isPresent).length < quorum) return [{ kind: "quorum", count: quorum }];
  const remaining = entries.filter(({ withdrawn }) => !withdrawn);
  return remaining.flatMap((entry): ConferenceFault[] => {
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
