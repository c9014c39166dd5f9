import type { Language } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";
import { meetingMessages } from "./meeting.messages.ts";

/** Returns the session with its meeting as last corrected. For display only, never for saving. */
export function withCorrectedMeeting(session: Session): Session {
  const last = session.meetingCorrections?.at(-1);
  return last ? { ...session, meeting: last.meeting } : session;
}

/** Whether the last correction changed the place or the form, and so where the members must go. */
export function wasMeetingMoved({ meeting, meetingCorrections = [] }: Session): boolean {
  const [before, after] = [meeting, ...meetingCorrections.map((one) => one.meeting)].slice(-2);
  return after !== undefined && (after.place !== before?.place || after.form !== before?.form);
}

/** The announcement hashes the whole session and releases the minutes, so corrections end there. */
export const canCorrectMeeting = ({ state }: Pick<Session, "state">): boolean =>
  state !== "announced" && state !== "cancelled";

/** Returns a labelled row for each fact that was entered about a session's meeting, as last corrected. */
export function describeMeeting(
  session: Session,
  language: Language,
): { readonly label: string; readonly value: string }[] {
  const { meeting = {}, electorate } = withCorrectedMeeting(session);
  const messages = meetingMessages[language];
  const names = (ids: readonly string[] = []) =>
    electorate
      .filter(({ personId }) => ids.includes(personId))
      .map(({ name }) => name)
      .join("; ");
  return [
    { label: messages.form, value: meeting.form ? messages.forms[meeting.form] : "" },
    { label: messages.place, value: meeting.place ?? "" },
    { label: messages.secretary, value: meeting.secretary ?? "" },
    { label: messages.inPerson, value: names(meeting.inPerson) },
    { label: messages.remote, value: names(meeting.remote) },
  ].filter(({ value }) => value !== "");
}
