import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { passkeysRemovedMail } from "../people/passkeys/passkey.mails.ts";

/**
 * Removes the passkeys that a seat's recipient had before the last address change that no second person approved. A
 * passkey signs in without email, so the reader of an earlier address could otherwise act in the seat. Idempotent.
 */
export async function revokeForeignPasskeys(
  { mailer, passkeys, seatChanges }: Pick<Deps, "mailer" | "passkeys" | "seatChanges">,
  recipient: Person,
  proposalId: string,
): Promise<void> {
  await passkeys.markRemovals(recipient.id);
  const registered = await passkeys.listByPerson(recipient.id);
  if (registered.length === 0) return;
  const change = (await seatChanges.listEvents()).findLast(
    ({ kind, facts }) =>
      kind === "corrected" &&
      facts.person === recipient.id &&
      facts.fromEmail !== facts.email &&
      facts.proposal === undefined,
  );
  const foreign = registered.filter(({ addedAt }) => change !== undefined && addedAt <= change.at);
  if (foreign.length === 0) return;
  const names = foreign.map(({ name }) => name).join("; ");
  const mail = passkeysRemovedMail(recipient, names, proposalId);
  await retryOnConflict(async () => passkeys.remove(foreign, await excludeStoredMails({ mailer }, [mail])));
  await mailer.sendQueued(mail);
}
