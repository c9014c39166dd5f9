import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import type { BlocMeeting, ConferenceTerms } from "#schemas/votes/bloc-meeting.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { VoteRule } from "#schemas/votes/vote-rule.ts";
import type { Standing } from "../results/ranking.rules.ts";
import { resolveVoteRule } from "../session/applicable-rule.rules.ts";
import { type PlaceHolders, remainingFlagPlaces } from "../session/places.rules.ts";
import { blocMeetingMessages } from "./bloc-meeting.messages.ts";
import { type CountedPlaces, findConferenceProblems, findDeparture } from "./conference.rules.ts";

type Entry = BlocMeeting["entries"][number];

/** What only a cluster's record is entered against. */
export type ConferenceChoices = {
  readonly season: Season;
  readonly clusterId: string;
  readonly alliances: readonly Pick<Organisation, "id" | "name">[];
  readonly regulations: readonly VoteRegulation[];
  readonly ofYear: PlaceHolders;
  readonly freePlaces: number;
  readonly standings: readonly Standing[];
};

export const votesFieldName = ({ nominationId }: Entry): string => `agree-${nominationId}`;

export const listAttendeeIds = ({ alliances }: ConferenceTerms): string[] =>
  alliances.flatMap(({ id, isPresent }) => (isPresent ? [id] : []));

export function toConferenceTerms(
  { season, clusterId, alliances, regulations, ofYear }: ConferenceChoices,
  { award }: Entry,
  date: LocalDate,
  attendeeIds: readonly unknown[],
): ConferenceTerms {
  const rule = resolveVoteRule({ body: "cluster", clusterId }, award, date, regulations);
  const { placesByKind } = remainingFlagPlaces({
    seasonPlaces: season.flagsPerCluster,
    byKind: rule.placesByKind,
    allianceIds: alliances.map(({ id }) => id),
    ...ofYear,
  });
  return {
    rule: VoteRule.parse(rule),
    alliances: alliances.map(({ id, name }) => ({ id, name, isPresent: attendeeIds.includes(id) })),
    ...(placesByKind && { placesByKind }),
  };
}

export function describeCount(counted: CountedPlaces, entries: readonly Entry[], language: Language): string {
  const messages = blocMeetingMessages[language];
  const winners = counted.flatMap(({ nominationId, isTied }) => {
    const entry = entries.find((one) => one.nominationId === nominationId);
    return entry ? messages.winner(entry.name, entry.agree ?? 0, isTied) : [];
  });
  return messages.counted(winners.join("; "));
}

/** Returns the form's errors by field. */
export function checkConference(
  result: Pick<BlocMeeting, "conference" | "date" | "departure" | "entries">,
  { standings, freePlaces }: ConferenceChoices,
  language: Language,
): Record<string, string> {
  const messages = blocMeetingMessages[language];
  const problems = findConferenceProblems(result);
  const counted = problems.length === 0 && !result.departure && findDeparture(result, standings, freePlaces);
  if (counted) return { departure: `${describeCount(counted, result.entries, language)} ${messages.explainDeparture}` };
  return Object.fromEntries(
    problems.map(({ kind, count, entry }) => [
      entry ? votesFieldName(entry) : "attendees",
      messages.problems[kind](count, entry?.name ?? ""),
    ]),
  );
}
