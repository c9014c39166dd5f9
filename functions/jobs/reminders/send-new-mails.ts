import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/**
 * Sends the emails that no earlier sweep has sent, and returns their number. Every sweep builds the same reminders, and
 * one read costs less than a refused write for each.
 */
export async function sendNewMails(deps: Pick<Deps, "mailer">, mails: readonly Mail[]): Promise<number> {
  const unsent = await excludeStoredMails(deps, mails);
  await deps.mailer.send(...unsent);
  return unsent.length;
}
