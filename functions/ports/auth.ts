import type { ApiKey, ApiKeyExpiry } from "#schemas/auth/api-key.ts";
import type { Link, LinkPurpose, LinkVoidReason } from "#schemas/auth/link.ts";
import type { Passkey } from "#schemas/auth/passkey.ts";
import type { OneTimeCredential, WebSession } from "#schemas/auth/web-session.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";

/**
 * Stores API keys. Reads return only keys that work: one ends when it expires or is revoked, when its owner's address
 * changes or is erased, and when the data is restored or declared live.
 */
export type ApiKeyStore = {
  /** Queues the email in the same transaction. `exists` means that a key has or had this id. */
  readonly create: (key: ApiKey, owner: Person, mail: Mail) => Promise<"created" | "exists" | "too-many">;
  readonly find: (personId: string, id: string) => Promise<ApiKey | undefined>;
  /** Oldest first. */
  readonly listByPerson: (personId: string) => Promise<ApiKey[]>;
  /** Lists the expiries from now until then, latest first. Unlike the other reads, it includes keys that have ended. */
  readonly listExpiring: (until: Instant) => Promise<ApiKeyExpiry[]>;
  readonly revoke: (key: ApiKey) => Promise<void>;
};

/** Registers and verifies WebAuthn passkeys, which prove identity more strongly than an emailed link or code. */
export type PasskeyStore = {
  readonly listByPerson: (personId: string) => Promise<Passkey[]>;
  /**
   * Verifies an authentication response against the challenge and returns the passkey that signed it, or undefined.
   * Without `personId`, the passkey identifies its owner and user verification is required.
   */
  readonly verify: (personId: string | undefined, response: string, challenge: string) => Promise<Passkey | undefined>;
  /**
   * Verifies a registration response against the challenge and stores the new passkey with its emails. Returns false if verification
   * fails.
   */
  readonly register: (
    owner: Pick<Passkey, "personId" | "name">,
    response: string,
    challenge: string,
    mails?: readonly Mail[],
  ) => Promise<boolean>;
  /** Disables the passkeys and queues the emails in one transaction, and then writes their permanent marks. */
  readonly remove: (passkeys: readonly Passkey[], mails?: readonly Mail[]) => Promise<void>;
  /**
   * Writes the permanent mark of each disabled passkey of a person that lacks one. Without its mark, a passkey would
   * work again if its old row were restored. The sweep may not write marks, so the owner's requests make up for them.
   */
  readonly markRemovals: (personId: string) => Promise<void>;
};

/**
 * Looks up and revokes emailed access links. The mailer creates them; only the token's hash is stored. An earlier link
 * for the same person, subject and purpose stays valid until the new email has been sent.
 */
export type LinkStore = {
  /** Finds the link for a raw token, even if it is expired or revoked. */
  readonly find: (token: string) => Promise<Link | undefined>;
  /** Lists a subject's links that are validly signed and not revoked. Expired links are included. */
  readonly listUnrevoked: (subjectId: Id, purpose: LinkPurpose) => Promise<Link[]>;
  readonly revoke: (
    subjectId: Id,
    reason: LinkVoidReason,
    filter?: { readonly personId?: string; readonly purpose?: LinkPurpose; readonly issuedUntil?: Instant },
  ) => Promise<void>;
};

/** Stores sign-in state: browser sessions, pending sign-ins, rate limit counters and known browsers. */
export type WebSessionStore = {
  /**
   * Starts a session and returns the cookie value. Only its hash is stored. `browsers` are known for the person's email
   * address for a year.
   */
  readonly start: (
    person: Person,
    browsers?: readonly string[],
    options?: { readonly isLong: boolean },
  ) => Promise<string>;
  readonly find: (cookie: string) => Promise<WebSession | undefined>;
  readonly end: (cookie: string) => Promise<void>;
  /** Ends a person's 30-day sign-ins. An index finds them, so one that is only seconds old may survive. */
  readonly endLongSignIns: (person: Pick<Person, "email" | "id">) => Promise<void>;
  /** Stores a pending sign-in under the hash of its secret. */
  readonly savePendingSignIn: (secret: string, signIn: OneTimeCredential) => Promise<void>;
  /**
   * Returns and deletes a pending sign-in, so that its secret works only once. If `browser` is given, that browser
   * alone gets it again for a minute, because a double click sends it twice.
   */
  readonly consumePendingSignIn: (secret: string, browser?: string) => Promise<OneTimeCredential | undefined>;
  /** Ends the minute in which a browser may repeat its code. */
  readonly forgetUsedCode: (browser: string) => Promise<void>;
  /** Counts an attempt against an hourly rate limit. Returns false if the limit is reached. */
  readonly tryConsumeRateLimit: (key: string, maxPerHour: number) => Promise<boolean>;
  /** Remembers for a day which network caused an email. The email's own record never names it. */
  readonly noteMailOrigin: (mailId: string, network: string) => Promise<void>;
  /** Counts a bounce against the network that caused the email, if that is known. Idempotent. */
  readonly noteBounce: (mailId: string) => Promise<void>;
  /** Returns a network's bounces. The count ends a day after the first. */
  readonly countBounces: (network: string) => Promise<number>;
  readonly isKnownBrowser: (browser: string, email: string) => Promise<boolean>;
};
