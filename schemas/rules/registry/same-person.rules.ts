import type { Account } from "../../registry/registry.ts";
import { normalisePersonForSearch } from "../../values/normalise-text.ts";

type Named = Pick<Account, "email" | "name">;

/**
 * Whether two accounts may belong to one person, because they share a name or a mailbox. A check by a second person
 * needs the stricter `areIndependent`.
 */
export const mayBeSamePerson = (account: Named, other: Named): boolean =>
  normalisePersonForSearch(account.name) === normalisePersonForSearch(other.name) || shareMailbox(account, other);

export const shareMailbox = (account: Named, other: Named): boolean =>
  account.email !== undefined &&
  other.email !== undefined &&
  normaliseMailbox(account.email) === normaliseMailbox(other.email);

/** Normalises an email address to its mailbox: lower case, without a `+tag`. */
export const normaliseMailbox = (email: string): string => email.toLowerCase().replace(/\+[^@]*(?=@)/u, "");
