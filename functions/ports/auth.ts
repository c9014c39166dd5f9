import type { Link, LinkPurpose, VoidReason } from "../../schemas/link.ts";
import type { Passkey } from "../../schemas/passkey.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Person } from "../../schemas/registry.ts";
import type { WayIn, WebSession } from "../../schemas/web-session.ts";

/** What proves, beyond a mail, that somebody is there in person. */
export type Passkeys = {
  /** Those that somebody has now. */
  readonly of: (personId: string) => Promise<Passkey[]>;
  /**
   * The person's passkey that gave this answer to this challenge; undefined when none did. Where nobody is
   * named, the passkey says whose it is, and must have recognised its owner.
   */
  readonly prove: (
    personId: string | undefined,
    answer: string,
    challenge: string,
  ) => Promise<Passkey | undefined>;
  /** Adds one that a browser made for this challenge; answers whether it fits. */
  readonly add: (
    owner: Pick<Passkey, "personId" | "name">,
    made: string,
    challenge: string,
  ) => Promise<boolean>;
  readonly remove: (passkeys: readonly Passkey[]) => Promise<void>;
};

/**
 * Links mailed to people. The mailer makes them; the store keeps hashes, and the raw token exists only
 * in the mail. An earlier one of the same person, subject and purpose works until the mail has left.
 */
export type Links = {
  /** The link behind a raw token, whatever its state. */
  readonly find: (token: string) => Promise<Link | undefined>;
  /** Those of a subject that this system made and nobody ended: whom they were mailed to, and until when they work. */
  readonly open: (subjectId: Id, purpose: LinkPurpose) => Promise<Link[]>;
  readonly void: (
    subjectId: Id,
    reason: VoidReason,
    only?: { readonly personId?: string; readonly purpose?: LinkPurpose },
  ) => Promise<void>;
};

export type WebSessions = {
  /** Starts a session; the answer is the cookie's value, which is not stored. */
  readonly start: (person: Person) => Promise<string>;
  readonly find: (cookie: string) => Promise<WebSession | undefined>;
  readonly end: (cookie: string) => Promise<void>;
  /** Keeps a way in that this secret opens. */
  readonly keepWay: (secret: string, way: WayIn) => Promise<void>;
  /** Takes a way in away, so that it can be used once. */
  readonly takeWay: (secret: string) => Promise<WayIn | undefined>;
  /** Counts one more try; answers no when there were as many within the hour. */
  readonly allows: (what: string, most: number) => Promise<boolean>;
  /** Notes for a year that somebody came in by a browser. */
  readonly remember: (browser: string, email: string) => Promise<void>;
  readonly remembers: (browser: string, email: string) => Promise<boolean>;
};
