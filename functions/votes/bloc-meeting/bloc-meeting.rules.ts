import { field } from "#functions/platform/forms/field.rules.ts";
import { type FieldInput, type Fields, type Values, defineForm } from "#functions/platform/forms/form.rules.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import { defaultClusterRule } from "#schemas/catalogue/votes/vote-rules.ts";
import { Id, type Language, type LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { EarlyVote } from "#schemas/votes/early-vote.ts";
import { resultAward } from "../results/results.rules.ts";
import { requiredQuorum } from "../results/thresholds.rules.ts";
import { earlyVoteMessages } from "../session/early/early-vote.messages.ts";
import type { BlocPlaces } from "../session/places.rules.ts";
import { blocMeetingMessages } from "./bloc-meeting.messages.ts";
import {
  checkConference,
  type ConferenceChoices,
  listAttendeeIds,
  toConferenceTerms,
  votesFieldName,
} from "./conference-form.rules.ts";
import { findDeparture } from "./conference.rules.ts";
import { listRepeatedRanks, type MeetingProposals } from "./repeated-ranks.rules.ts";

type Entry = BlocMeeting["entries"][number];

/** What the result of a meeting is entered against. */
export type MeetingChoices = {
  readonly season: Season;
  readonly members: number;
  readonly nominees: readonly Entry[];
  readonly proposals: MeetingProposals;
  readonly places: BlocPlaces;
  readonly today: LocalDate;
  readonly early?: EarlyVote | undefined;
  readonly conference?: ConferenceChoices | undefined;
};

const rankPrefix = "rank-";
const fieldName = ({ nominationId }: Entry): string => `${rankPrefix}${nominationId}`;
const notProposed = "none";

export function describeEntry(entry: Omit<Entry, "name" | "nominationId" | "visit">, language: Language): string {
  const messages = blocMeetingMessages[language];
  const { rank, withdrawn, minutedRank, agree } = entry;
  const unranked = withdrawn ? messages.withdrawn : messages.notProposed;
  const result = rank === undefined ? unranked : messages.rank(rank, shortAwardName(resultAward(entry))[language]);
  const minuted = minutedRank === undefined ? result : messages.minuted(result, minutedRank);
  return agree === undefined ? minuted : messages.withVotes(minuted, agree);
}

const toPlace = ({ flagsPerCluster }: Season, rank: number): Pick<Entry, "rank" | "runnerUp"> => ({
  rank,
  ...(rank > flagsPerCluster && { runnerUp: true }),
});

/** Earlier results hold the first places of each kind. */
function listFreeRanks({ season, places }: MeetingChoices): number[] {
  const { flagsPerCluster, meritsPerCluster = 0 } = season;
  const endingAt = (last: number, length: number) => Array.from({ length }, (_, index) => last - length + index + 1);
  return [...endingAt(flagsPerCluster, places.flags), ...endingAt(flagsPerCluster + meritsPerCluster, places.merits)];
}

export function blocMeetingForm(language: Language, choices: MeetingChoices) {
  const { season, members, nominees, today, conference } = choices;
  const messages = blocMeetingMessages[language];
  const quorum = requiredQuorum(defaultClusterRule, members);
  const ranks = nominees.flatMap((nominee): [string, Fields[string]][] => {
    const options = listFreeRanks(choices).map((rank) => ({
      value: String(rank),
      label: describeEntry({ ...nominee, ...toPlace(season, rank) }, language),
    }));
    const choice = field.choice({
      label: nominee.name,
      hint: messages.rankHint,
      as: "select",
      options: [...options, { value: notProposed, label: messages.notProposed }],
    });
    const votes = field.number({ label: messages.votesFor(nominee.name), min: 0, max: members });
    return conference
      ? [
          [fieldName(nominee), choice],
          [votesFieldName(nominee), votes],
        ]
      : [[fieldName(nominee), choice]];
  });
  const attendance: Fields = conference
    ? {
        attendees: field.checkboxes({
          label: messages.attendees,
          hint: messages.attendeesHint,
          options: conference.alliances.map(({ id, name }) => ({ value: id, label: name })),
        }),
      }
    : {
        present: field.number({
          label: messages.present,
          hint: messages.presentHint(quorum, members),
          min: quorum,
          max: members,
        }),
      };
  const fields: Fields = {
    date: field.date({ label: messages.date, min: season.opens, max: today }),
    ...attendance,
    ...Object.fromEntries(ranks),
    departure: field.when(
      conference !== undefined,
      field.optional(
        field.prose({ label: messages.departure, hint: messages.departureHint, minChars: 5, maxChars: 1000, rows: 3 }),
      ),
    ),
    ...(choices.early && { consent: field.consent({ label: earlyVoteMessages[language].consent }) }),
  };
  return defineForm<Fields>(language, fields, (values) => {
    const rankErrors = nominees.map((nominee) => {
      const rank = values[fieldName(nominee)];
      const first = nominees.find((other) => values[fieldName(other)] === rank) ?? nominee;
      const isTwice = typeof rank === "string" && rank !== notProposed && first !== nominee;
      return [fieldName(nominee), isTwice && messages.rankTwice(rank, first.name)] as const;
    });
    const isComplete = Object.keys(fields).every((name) => name === "consent" || name in values);
    if (!isComplete) return Object.fromEntries(rankErrors);
    const result = toMeetingResult(values, choices);
    const repeatErrors = listRepeatedRanks(result, choices.proposals).map(
      (entry) => [fieldName(entry), messages.repeated(entry.name, conference !== undefined)] as const,
    );
    return {
      ...Object.fromEntries([...rankErrors, ...repeatErrors]),
      ...(conference && checkConference(result, conference, language)),
    };
  });
}

export function toMeetingResult(
  values: Values<Fields>,
  { season, members, nominees, conference: choices }: MeetingChoices,
): Pick<BlocMeeting, "conference" | "date" | "departure" | "entries" | "members" | "present"> {
  const entries = nominees.map((nominee): Entry => {
    const rank = values[fieldName(nominee)];
    return {
      ...nominee,
      ...(rank !== notProposed && toPlace(season, Number(rank))),
      ...(choices && { agree: Number(values[votesFieldName(nominee)]) }),
    };
  });
  const date = String(values["date"]);
  const conference =
    choices && entries[0] && toConferenceTerms(choices, entries[0], date, [values["attendees"]].flat());
  const reason = values["departure"];
  const counted = choices && findDeparture({ conference, entries }, choices.standings, choices.freePlaces);
  return {
    date,
    departure: counted && typeof reason === "string" ? { counted, reason } : undefined,
    ...(conference && { conference }),
    present: conference ? listAttendeeIds(conference).length : Number(values["present"]),
    members,
    entries: entries.toSorted((a, b) => (a.rank ?? Number.MAX_SAFE_INTEGER) - (b.rank ?? Number.MAX_SAFE_INTEGER)),
  };
}

/** Returns the nominations that a posted form ranks, although they are not on the list. */
export const listUnlistedIds = (form: URLSearchParams, { nominees }: MeetingChoices): Id[] =>
  [...new Set(form.keys())]
    .filter((name) => name.startsWith(rankPrefix) && !nominees.some((one) => fieldName(one) === name))
    .flatMap((name) => Id.safeParse(name.slice(rankPrefix.length)).data ?? []);

export const toMeetingInput = ({ date, present, entries, conference, departure }: BlocMeeting): FieldInput => ({
  date,
  departure: departure?.reason,
  present: String(present),
  ...(conference && {
    attendees: listAttendeeIds(conference),
    ...Object.fromEntries(entries.map((entry) => [votesFieldName(entry), String(entry.agree ?? 0)])),
  }),
  ...Object.fromEntries(entries.map((entry) => [fieldName(entry), String(entry.rank ?? notProposed)])),
});

/** Whether a draft still fits the members, the rule, the waiting nominations, the free places and the count. */
export function isMeetingCurrent(
  { entries, members, date, conference, departure }: BlocMeeting,
  choices: MeetingChoices,
): boolean {
  const free = listFreeRanks(choices);
  const remaining = entries.filter(({ withdrawn }) => !withdrawn);
  const terms =
    conference &&
    choices.conference &&
    entries[0] &&
    toConferenceTerms(choices.conference, entries[0], date, listAttendeeIds(conference));
  const { standings = [], freePlaces = 0 } = choices.conference ?? {};
  const counted = findDeparture({ conference, entries }, standings, freePlaces);
  return (
    canonicalJson({ terms, counted }) === canonicalJson({ terms: conference, counted: departure?.counted }) &&
    members === choices.members &&
    remaining.length > 0 &&
    listRepeatedRanks({ entries }, choices.proposals).length === 0 &&
    remaining.every(
      ({ nominationId, visit, rank, runnerUp }) =>
        choices.nominees.some((one) => one.nominationId === nominationId && one.visit === visit) &&
        (rank === undefined || (free.includes(rank) && toPlace(choices.season, rank).runnerUp === runnerUp)),
    )
  );
}

/** Confirming needs the box ticked, and sending back needs a reason. */
export function meetingAnswerForms(language: Language) {
  const messages = blocMeetingMessages[language];
  return {
    confirm: defineForm(language, {
      checked: field.consent({ label: messages.checked, value: "yes" }),
    }),
    return: defineForm(language, {
      reason: field.prose({ label: messages.reason, minChars: 5, maxChars: 1000, rows: 3 }),
    }),
  };
}
