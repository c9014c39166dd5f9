import type { Person } from "../../../schemas/registry.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";

type Known = Pick<Person, "name"> & Partial<Pick<Person, "email">>;

/**
 * Whether two accounts may be one person's: of one name, or one mailbox. Where somebody else's word is needed,
 * neither counts for the other; of two who only share a name, a third is asked.
 */
export const maybeOnePerson = (one: Known, other: Known): boolean =>
  plainText(one.name) === plainText(other.name) ||
  (one.email !== undefined &&
    other.email !== undefined &&
    mailboxOf(one.email) === mailboxOf(other.email));

/** The mailbox behind an address: what stands behind a plus is the reader's own note. */
export const mailboxOf = (email: string): string =>
  email.toLowerCase().replace(/\+[^@]*(?=@)/u, "");
