import type { Deps } from "#functions/ports/deps.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { manualReminderId, maxReminderAttempts } from "../digest/daily-digest.mails.ts";

/** Loads every attempt of these people's manual reminders of a day. Only a bounce costs a further request. */
export async function loadRemindersOfDay(
  mailRecords: Deps["mailRecords"],
  personIds: readonly string[],
  day: LocalDate,
  attempt = 1,
): Promise<readonly MailRecord[]> {
  if (personIds.length === 0 || attempt > maxReminderAttempts) return [];

  const records = await mailRecords.findMany(personIds.map((id) => manualReminderId(id, day, attempt)));
  const bouncedIds = records.filter(({ state }) => state === "bounced").map(({ personId }) => personId);
  return [...records, ...(await loadRemindersOfDay(mailRecords, bouncedIds, day, attempt + 1))];
}

/**
 * Loads the reminder emails named in a query string. Other kinds are dropped, because some have confidential
 * recipients.
 */
export async function loadRemindersFromQuery(
  { mailRecords }: Pick<Deps, "mailRecords">,
  query: URLSearchParams,
): Promise<readonly MailRecord[] | undefined> {
  if (query.get("said") !== "before") return undefined;
  const records = await mailRecords.findMany(query.getAll("mail").slice(0, maxReminders));
  return records.filter(({ kind }) => kind === "reminder");
}

const maxReminders = 10;
