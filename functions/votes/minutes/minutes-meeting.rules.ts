import type { MinutesMember } from "#schemas/documents/minutes-document.ts";
import { lowerFirst } from "#schemas/values/letter-case.ts";
import { isVietnameseSyllable } from "#schemas/values/syllables.ts";
import type { Session } from "#schemas/votes/session.ts";
import { meetingMessages } from "../session/meeting/meeting.messages.ts";
import { describeRecusalGround } from "../session/recusal.messages.ts";
import { minutesMessages as messages } from "./minutes.messages.ts";

/** Builds the minutes' subject. The lead says "Họp" only if a meeting was entered. */
export function buildMinutesSubject(session: Session): string {
  const { meeting } = session;
  const title = officialTitle(session);
  if (!/^(bình xét|suy tôn|xét)[ ,:]/iu.test(title)) return title;
  const hasMet = meeting?.form !== undefined && meeting.form !== "written";
  return messages.subject[hasMet ? "met" : "other"](lowerFirst(title));
}

/** A typed title may be in any language, so only a session without a stored matter prints it. */
export const officialTitle = ({ matter, title, body }: Pick<Session, "body" | "matter" | "title">): string =>
  matter ?? (isVietnamese(title) ? title : messages.subject.general[body]);

/** Ignores abbreviations, and capitalised words after the first: names are spelled in many ways. */
function isVietnamese(title: string): boolean {
  const words = (title.match(/[\p{L}\p{M}]+/gu) ?? []).filter((word, index) =>
    index === 0 ? /\p{Ll}/u.test(word) : /^\p{Ll}/u.test(word),
  );
  const syllables = words.filter(isVietnameseSyllable);
  return /\p{M}|đ/iu.test(title.normalize("NFD")) && syllables.length >= (words.length * 2) / 3;
}

/** States the entered place and form, with a blank to fill in for each that is unknown. */
export function describeVenue({ meeting: { form, place } = {} }: Session): string[] {
  const needsPlace = form !== "remote" && form !== "written";
  return [
    ...(place === undefined ? [] : [messages.place(place)]),
    ...(place === undefined && needsPlace ? [messages.placeUnknown] : []),
    form === undefined ? messages.formUnknown : messages.form(lowerFirst(meetingMessages.vi.forms[form])),
    messages.ballot,
  ];
}

const presences = ["link", "written", "deputy", "silent", "absent", "recused"] as const;

const waysToAttend = {
  "in-person": ["inPerson"],
  remote: ["remote"],
  mixed: ["inPerson", "remote"],
  written: [],
} as const;

/**
 * Counts the members, those who attended the meeting, and how their ballots were cast. A meeting whose attendance was
 * not entered gets blanks to fill in.
 */
export function describeAttendance(session: Session, members: readonly MinutesMember[]): string[] {
  const { results, meeting, electorate, unrepresentedCount } = session;
  const entered = (["inPerson", "remote"] as const).flatMap((how) => {
    const count = meeting?.[how]?.length ?? 0;
    return count === 0 ? [] : [messages.attended[how](count)];
  });
  const attendees =
    entered.length > 0 ? entered : waysToAttend[meeting?.form ?? "written"].map((how) => messages.attended[how]("………"));
  const ballots = presences.flatMap((presence) => {
    const count = members.filter((member) => member.presence === presence).length;
    return count === 0 ? [] : [messages.participation[presence](count)];
  });
  return [
    ...(unrepresentedCount === undefined
      ? []
      : [messages.blocSize(electorate.length + unrepresentedCount, unrepresentedCount)]),
    messages.attendance(
      members.length,
      results.at(0)?.mayVote ?? members.length,
      describeRecusalGround(session, session.candidates, "vi"),
    ),
    ...(attendees.length === 0 ? [] : [messages.attendees(attendees.join("; "))]),
    messages.turnout(ballots.join("; ")),
  ];
}
