import { shortAwardName } from "../../../schemas/catalogue/awards.ts";
import { defaultClusterRule } from "../../../schemas/catalogue/votes/vote-rules.ts";
import type { Language, LocalDate, Instant } from "../../../schemas/primitives.ts";
import type { Cluster, Season, Person } from "../../../schemas/registry/registry.ts";
import type { BlocMeeting } from "../../../schemas/votes/bloc-meeting.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { field } from "../../platform/forms/field.rules.ts";
import {
  type FieldInput,
  type Fields,
  type Values,
  defineForm,
} from "../../platform/forms/form.rules.ts";
import { resultAward } from "../results/results.rules.ts";
import { requiredQuorum } from "../results/thresholds.rules.ts";
import type { BlocPlaces } from "../session/places.rules.ts";
import { findBlocReviewerSeat } from "../session/session-body.rules.ts";
import { blocMeetingMessages } from "./bloc-meeting.messages.ts";
import { areIndependent } from "../../platform/pure/people/independence.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";

type Entry = BlocMeeting["entries"][number];

/** What the result of a meeting is entered against. */
export type MeetingChoices = {
  readonly season: Season;
  readonly members: number;
  readonly nominees: readonly Entry[];
  readonly places: BlocPlaces;
  readonly today: LocalDate;
};

const fieldName = ({ nominationId }: Entry): string => `rank-${nominationId}`;
const notProposed = "none";

export const describeEntry = (
  entry: Omit<Entry, "name" | "nominationId" | "visit">,
  language: Language,
): string => {
  const messages = blocMeetingMessages[language];
  const { rank, withdrawn, minutedRank } = entry;
  const unranked = withdrawn ? messages.withdrawn : messages.notProposed;
  const result =
    rank === undefined
      ? unranked
      : messages.rank(rank, shortAwardName(resultAward(entry))[language]);
  return minutedRank === undefined ? result : messages.minuted(result, minutedRank);
};

const toPlace = ({ flagsPerCluster }: Season, rank: number): Pick<Entry, "rank" | "runnerUp"> => ({
  rank,
  ...(rank > flagsPerCluster && { runnerUp: true }),
});

/** Earlier results hold the first places of each kind. */
function listFreeRanks({ season, places }: MeetingChoices): number[] {
  const { flagsPerCluster, meritsPerCluster = 0 } = season;
  const endingAt = (last: number, length: number) =>
    Array.from({ length }, (_, index) => last - length + index + 1);
  return [
    ...endingAt(flagsPerCluster, places.flags),
    ...endingAt(flagsPerCluster + meritsPerCluster, places.merits),
  ];
}

export const blocMeetingForm = (language: Language, choices: MeetingChoices) => {
  const { season, members, nominees, today } = choices;
  const messages = blocMeetingMessages[language];
  const quorum = requiredQuorum(defaultClusterRule, members);
  const ranks = nominees.map((nominee) => {
    const options = listFreeRanks(choices).map((rank) => ({
      value: String(rank),
      label: describeEntry({ ...nominee, ...toPlace(season, rank) }, language),
    }));
    const choice = field.choice({
      label: nominee.name,
      as: "select",
      options: [...options, { value: notProposed, label: messages.notProposed }],
    });
    return [fieldName(nominee), choice] as const;
  });
  return defineForm<Fields>(
    language,
    {
      date: field.date({ label: messages.date, min: `${season.year}-01-01`, max: today }),
      present: field.number({
        label: messages.present,
        hint: messages.presentHint(quorum, members),
        min: quorum,
        max: members,
      }),
      ...Object.fromEntries(ranks),
    },
    (values) =>
      Object.fromEntries(
        nominees.map((nominee) => {
          const rank = values[fieldName(nominee)];
          const first = nominees.find((other) => values[fieldName(other)] === rank) ?? nominee;
          const isTwice = typeof rank === "string" && rank !== notProposed && first !== nominee;
          return [fieldName(nominee), isTwice && messages.rankTwice(rank, first.name)];
        }),
      ),
  );
};

export function toMeetingResult(
  values: Values<Fields>,
  { season, members, nominees }: MeetingChoices,
): Pick<BlocMeeting, "date" | "entries" | "members" | "present"> {
  const entries = nominees.map((nominee): Entry => {
    const rank = values[fieldName(nominee)];
    return rank === notProposed ? nominee : { ...nominee, ...toPlace(season, Number(rank)) };
  });
  return {
    date: String(values["date"]),
    present: Number(values["present"]),
    members,
    entries: entries.toSorted(
      (a, b) => (a.rank ?? Number.MAX_SAFE_INTEGER) - (b.rank ?? Number.MAX_SAFE_INTEGER),
    ),
  };
}

export const toMeetingInput = ({ date, present, entries }: BlocMeeting): FieldInput => ({
  date,
  present: String(present),
  ...Object.fromEntries(
    entries.map((entry) => [fieldName(entry), String(entry.rank ?? notProposed)]),
  ),
});

/** Whether a draft still fits the bloc's members, its waiting nominations and its free places. */
export function isMeetingCurrent(
  { entries, members }: BlocMeeting,
  choices: MeetingChoices,
): boolean {
  const free = listFreeRanks(choices);
  const remaining = entries.filter(({ withdrawn }) => !withdrawn);
  return (
    members === choices.members &&
    remaining.length > 0 &&
    remaining.every(
      ({ nominationId, visit, rank, runnerUp }) =>
        choices.nominees.some((one) => one.nominationId === nominationId && one.visit === visit) &&
        (rank === undefined ||
          (free.includes(rank) && toPlace(choices.season, rank).runnerUp === runnerUp)),
    )
  );
}

/** A reviewer or the desk confirms, if independent of the authors and without a seat in a member unit. */
export const mayConfirmMeeting = (
  viewer: Viewer,
  bloc: Cluster,
  authors: readonly Person[],
  sentAt: Instant,
): boolean =>
  (findBlocReviewerSeat(viewer, bloc) ?? findDeskSeat(viewer)) !== undefined &&
  authors.every((author) => areIndependent(author, viewer.person, sentAt)) &&
  !viewer.seats.some(({ organisationId }) => bloc.members.includes(organisationId));

/** Confirming needs the box ticked, and sending back needs a reason. */
export const meetingAnswerForms = (language: Language) => {
  const messages = blocMeetingMessages[language];
  return {
    confirm: defineForm(language, {
      checked: field.consent({ label: messages.checked, value: "yes" }),
    }),
    return: defineForm(language, {
      reason: field.prose({ label: messages.reason, minChars: 5, maxChars: 1000, rows: 3 }),
    }),
  };
};
