import type { Deps } from "#functions/ports/deps.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";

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
