import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";

/**
 * Sends a waiting step's first notice unless one of its recipients has it. A step can die before its emails, and is not
 * retried if the outage outlasts its timeout.
 */
export async function sendLostNotice({ mailer }: Pick<Deps, "mailer">, mails: readonly Mail[]): Promise<void> {
  const areStored = await Promise.all(mails.map(({ id }) => mailer.has(id)));
  if (!areStored.includes(true)) await mailer.send(...mails);
}
