import type { MinutesMember } from "../../../schemas/documents/minutes-document.ts";
import type { Session } from "../../../schemas/votes/session.ts";
import { meetingMessages } from "../session/meeting.messages.ts";
import { minutesMessages as messages } from "./minutes.messages.ts";

/**
 * Builds the minutes' subject from the session's title. A title that names the matter gets a lead,
 * which says "Họp" only if a meeting was entered.
 */
export const buildMinutesSubject = ({ title: entered, body, meeting }: Session): string => {
  const title = isVietnamese(entered) ? entered : messages.subject.general[body];
  if (!/^(bình xét|suy tôn|xét)[ ,:]/iu.test(title)) return title;
  const hasMet = meeting?.form !== undefined && meeting.form !== "written";
  return messages.subject[hasMet ? "met" : "other"](lowerFirst(title));
};

/** Earlier releases suggested "Vote on …" on the English pages, and anyone may type such a title. */
const isVietnamese = (title: string): boolean =>
  !title.startsWith("Vote on ") && /\p{M}|đ/iu.test(title.normalize("NFD"));

/** States the entered place and form, with a blank to fill in for each that is unknown. */
export const describeVenue = ({ meeting: { form, place } = {} }: Session): string[] => {
  const needsPlace = form !== "remote" && form !== "written";
  return [
    ...(place === undefined ? [] : [messages.place(place)]),
    ...(place === undefined && needsPlace ? [messages.placeUnknown] : []),
    form === undefined
      ? messages.formUnknown
      : messages.form(lowerFirst(meetingMessages.vi.forms[form])),
    messages.ballot,
  ];
};

const presences = ["link", "written", "deputy", "silent", "absent", "recused"] as const;

const waysToAttend = {
  "in-person": ["inPerson"],
  remote: ["remote"],
  mixed: ["inPerson", "remote"],
  written: [],
} as const;

/**
 * Counts the members, those who attended the meeting, and how their ballots were cast. A meeting
 * whose attendance was not entered gets blanks to fill in.
 */
export const describeAttendance = (
  { results, meeting }: Session,
  members: readonly MinutesMember[],
): string[] => {
  const entered = (["inPerson", "remote"] as const).flatMap((how) => {
    const count = meeting?.[how]?.length ?? 0;
    return count === 0 ? [] : [messages.attended[how](count)];
  });
  const attendees =
    entered.length > 0
      ? entered
      : waysToAttend[meeting?.form ?? "written"].map((how) => messages.attended[how]("………"));
  const ballots = presences.flatMap((presence) => {
    const count = members.filter((member) => member.presence === presence).length;
    return count === 0 ? [] : [messages.participation[presence](count)];
  });
  return [
    messages.attendance(members.length, results.at(0)?.mayVote ?? members.length),
    ...(attendees.length === 0 ? [] : [messages.attendees(attendees.join("; "))]),
    messages.turnout(ballots.join("; ")),
  ];
};

const lowerFirst = (text: string): string =>
  text.slice(0, 1).toLocaleLowerCase("vi") + text.slice(1);
