import * as z from "zod";
import { ObjectionInput } from "../nominations/objection.ts";
import { Digest, Instant, Slug, PositiveInt } from "../primitives.ts";
import { JoinRequest } from "../registry/joining.ts";

/** A sign-in session. Its key is the SHA-256 of the cookie's value, and signing out ends it. */
export const WebSession = z.object({
  hash: Digest,
  personId: Slug,
  email: z.email(),
  createdAt: Instant,
  expires: Instant,
  /** The system's signature. A session without one is invalid, so table access alone cannot sign anyone in. */
  stamp: z.string().optional(),
});
export type WebSession = z.infer<typeof WebSession>;

/** A single-use credential: an emailed code or a passkey challenge. */
export const OneTimeCredential = z.object({
  /** The address that it authenticates. Absent for a passkey, which identifies its owner. */
  email: z.email().optional(),
  returnTo: z.string(),
  /** The join request or objection that awaits this proof of the address. */
  joining: JoinRequest.optional(),
  objecting: ObjectionInput.optional(),
  expires: Instant,
});
export type OneTimeCredential = z.infer<typeof OneTimeCredential>;

/**
 * Returns the work table key of a one-time credential from the SHA-256 of its secret, which is never stored. The row's
 * signature covers that hash too.
 */
export const oneTimeCredentialKey = (hash: Digest) => ({ PK: `COOKIE#${hash}`, SK: "WAY-IN" });

/** A rate limit counter of recent attempts. */
export const AttemptCounter = z.object({
  count: z.int(),
  expires: Instant,
  version: PositiveInt,
});
export type AttemptCounter = z.infer<typeof AttemptCounter>;

/** The stored session and its cookie expire together. */
export const webSessionSeconds = 12 * 3600;

/** The lifetime of an officer's sign-in if she asks to stay signed in. Use does not extend it. */
export const longSignInDays = 30;
export const longSignInSeconds = longSignInDays * 86_400;

/** Lifetime of a link that signs in from any browser, such as the first administrator's. */
export const signInLinkTtlSeconds = 7 * 86_400;
