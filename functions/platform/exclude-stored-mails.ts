import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/**
 * Drops the emails that are already sent or queued. Use it for a transaction's emails if several acts share their ids,
 * because a transaction would queue them again.
 */
export async function excludeStoredMails({ mailer }: Pick<Deps, "mailer">, mails: readonly Mail[]): Promise<Mail[]> {
  const distinct = [...new Map(mails.map((mail) => [mail.id, mail])).values()];
  const isStored = await Promise.all(distinct.map(({ id }) => mailer.has(id)));
  return distinct.filter((_mail, index) => !isStored[index]);
}
