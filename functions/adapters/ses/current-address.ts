import { codeMailKinds, isNoticeToFormerAddress, type Mail } from "#schemas/messaging/mail.ts";
import { Person } from "#schemas/registry/registry.ts";
import { keys } from "../dynamodb/keys.ts";
import type { WorkTable } from "../dynamodb/work-table.ts";

/**
 * Addresses an email to where the registry has its recipient now. Sessions, links and the outbox hold copies of an
 * address, and somebody else may read a former one. A recipient without an account keeps the given address.
 */
export async function withCurrentAddress(table: WorkTable, mail: Mail): Promise<Mail> {
  // A code proves access to the address that it was asked for.
  if (codeMailKinds.has(mail.kind) || isNoticeToFormerAddress(mail)) return mail;
  const person = await table.get(Person, keys.person(mail.to.personId));
  return person ? { ...mail, to: { ...mail.to, email: person.email } } : mail;
}
