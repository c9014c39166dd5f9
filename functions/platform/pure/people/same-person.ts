import type { Person } from "../../../../schemas/registry/registry.ts";
import { normalisePersonForSearch } from "../../../../schemas/values/normalise-text.ts";

type Account = Pick<Person, "name"> & Partial<Pick<Person, "email">>;

/**
 * Whether two accounts may belong to one person, because they share a name or a mailbox. Such
 * accounts cannot act as each other's second approver, so two namesakes need a third person.
 */
export const mayBeSamePerson = (account: Account, other: Account): boolean =>
  normalisePersonForSearch(account.name) === normalisePersonForSearch(other.name) ||
  (account.email !== undefined &&
    other.email !== undefined &&
    normaliseMailbox(account.email) === normaliseMailbox(other.email));

/** Normalises an email address to its mailbox: lower case, without a `+tag`. */
export const normaliseMailbox = (email: string): string =>
  email.toLowerCase().replace(/\+[^@]*(?=@)/u, "");
