import { voterPolicy } from "#schemas/catalogue/reminder-policy.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { closeOfBusiness, nextWorkingTime } from "#schemas/values/working-days.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

export type Schedule = Pick<SessionSummary, "body" | "calledAt" | "closesAt" | "opensAt" | "round" | "secondsToAnswer">;

/** Whether the members were invited to this round before its start. A second round starts at once. */
export const isScheduled = ({ calledAt, round }: Pick<Schedule, "calledAt" | "round">): boolean =>
  calledAt !== undefined && round === 1;

/**
 * Whether the members vote in one room, after their discussion. The desk may also open the council's vote in that room.
 * A vote that is extended past its day is an ordinary one again.
 */
export function isVoteAtMeeting(session: Schedule): boolean {
  const { body, opensAt, closesAt, secondsToAnswer } = session;
  const isShort = secondsToAnswer <= sessionRules.maxMeetingSeconds && toLocalDate(closesAt) === toLocalDate(opensAt);
  return isShort && (isScheduled(session) || body === "council");
}

/** When a scheduled vote's members get their link again. Undefined if their invitation is newer than that. */
export function findLinkResendTime({ calledAt, opensAt, round }: Schedule): Instant | undefined {
  const at = addSeconds(opensAt, -voterPolicy.remindHoursBeforeOpening * 3_600);
  return round === 1 && calledAt !== undefined && calledAt < at ? at : undefined;
}

/** Lists the times of a round's automatic reminders. None interrupts a meeting. */
export function listReminderTimes(session: Schedule, roundStartedAt: Instant): Instant[] {
  const beforeClosing = (isVoteAtMeeting(session) ? [] : voterPolicy.remindHoursBeforeClosing)
    .map((hours) => addSeconds(session.closesAt, -hours * 3_600))
    .filter((at) => at > roundStartedAt);

  // The link takes the place of the first reminder, which leaves the organiser one of her own.
  const resendAt = findLinkResendTime(session);
  return resendAt === undefined ? beforeClosing : [resendAt, ...beforeClosing.slice(-1)];
}

/** The closing time that the form for an extension proposes. */
export function suggestExtendedClosing(session: Schedule): Instant {
  const { meeting, other } = sessionRules.extensionSeconds;
  if (isVoteAtMeeting(session)) return addSeconds(session.closesAt, meeting);
  return closeOfBusiness(toLocalDate(nextWorkingTime(addSeconds(session.closesAt, other))));
}

/** The last moment to enter a written opinion. A later one would leave the member no time to vote instead. */
export const findOpinionDeadline = ({ closesAt }: Pick<Schedule, "closesAt">): Instant =>
  addSeconds(closesAt, -sessionRules.secondsToAnswerOpinion);
