import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/** Drops the emails that are already sent or queued. */
export async function excludeStoredMails(
  { mailRecords }: Pick<Deps, "mailRecords">,
  mails: readonly Mail[],
): Promise<Mail[]> {
  const byId = new Map(mails.map((mail) => [mail.id, mail]));
  for (const { id } of await mailRecords.findMany([...byId.keys()])) byId.delete(id);
  return [...byId.values()];
}

/**
 * Sends the emails that no earlier sweep has sent, and returns their number. Every sweep builds the same reminders, and
 * one read costs less than a refused write for each.
 */
export async function sendNewMails(
  deps: Pick<Deps, "mailer" | "mailRecords">,
  mails: readonly Mail[],
): Promise<number> {
  const unsent = await excludeStoredMails(deps, mails);
  await deps.mailer.send(...unsent);
  return unsent.length;
}
