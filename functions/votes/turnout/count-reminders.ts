import type { Deps } from "#functions/ports/deps.ts";
import { voterPolicy } from "#schemas/catalogue/reminder-policy.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { ballotReminderMailId } from "./ballot-reminder.mails.ts";

/** Names an automatic reminder of a round in its emails' ids. `number` starts at 1. */
export const automaticReminderOccasion = (round: number, number: number): string => `r${round}-${number}`;

/** Counts the current round's reminders, by hand and automatic, leaving out the occasion `except`. */
export async function countRoundReminders(
  { mailRecords }: Pick<Deps, "mailRecords">,
  session: Session,
  except?: string,
): Promise<number> {
  const { round, reminders = [] } = session;
  const holders = [...session.electorate, ...withCurrentHolders(session).electorate];
  const personIds = [...new Set(holders.map(({ personId }) => personId))];
  const idsByOccasion = voterPolicy.remindHoursBeforeClosing
    .map((_hours, index) => automaticReminderOccasion(round, index + 1))
    .filter((occasion) => occasion !== except)
    .map((occasion) => personIds.map((id) => ballotReminderMailId(session, occasion, id)));
  const stored = await mailRecords.findMany(idsByOccasion.flat());
  const automatic = idsByOccasion.filter((ids) => stored.some(({ id }) => ids.includes(id)));
  return automatic.length + reminders.filter((one) => one.round === round && !one.invitationsOnly).length;
}
