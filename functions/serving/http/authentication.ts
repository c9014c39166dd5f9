import { createHash, randomBytes } from "node:crypto";
import * as providers from "#functions/adapters/providers.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { doTermsAllowOldSignIn, isOldSignIn, predatesRestore } from "#schemas/auth/long-sign-in.rules.ts";
import { isEndedByAddressChange } from "#schemas/rules/registry/address.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";

/** A session cookie is a random token, a dot and the person's id. That of a 30-day sign-in ends in `.long`. */
const cookiePattern = /^[\w-]{43}\.([\da-z-]{1,80})(\.long)?$/;

const saltBytes = 9;
/** The length of the salt in base64url, with which a CSRF token starts. */
const saltLength = 12;
const proofLength = 22;

/** At most one is set. They have separate names, so that no caller accepts an old sign-in by mistake. */
type SignIn = { readonly recent?: Viewer; readonly old?: Viewer };

/** Loads the person who signed in within the last twelve hours. It ignores an old sign-in. */
export async function loadViewer(cookie: string | undefined): Promise<Viewer | undefined> {
  return (await loadSignIn(cookie)).recent;
}

/**
 * Loads the signed-in person and their current seats from the session cookie. Runs on every request, so a seat that was
 * handed over stops granting access at once.
 */
export async function loadSignIn(cookie: string | undefined): Promise<SignIn> {
  if (cookie === undefined) return {};

  const sessionLookup = providers.webSessions.get().find(cookie);
  const [, idInCookie, longMark] = cookiePattern.exec(cookie) ?? [];
  // Older cookies do not contain the person id, so the session has to be read first.
  const personId = idInCookie ?? (await sessionLookup)?.personId;
  if (personId === undefined) return {};

  const [session, person, terms, operation] = await Promise.all([
    sessionLookup,
    providers.registry.get().findPerson(personId),
    providers.registry.get().listTermsByPerson(personId),
    longMark === undefined ? undefined : providers.operation.get().load(),
  ]);
  if (!session || person?.id !== session.personId) return {};
  if (isEndedByAddressChange({ email: session.email, issuedAt: session.createdAt }, person)) return {};

  const now = providers.clock.get().now();
  const today = toLocalDate(now);
  const seats = terms.filter((term) => isInForce(term, today));
  if (!isOldSignIn(session, now)) return { recent: { person, seats } };

  if (!operation || predatesRestore(session, operation)) return {};
  return doTermsAllowOldSignIn(session, terms, today) ? { old: { person, seats, hasOldSignIn: true } } : {};
}

/**
 * Makes a CSRF token from a secret that only the caller has: the session cookie or the link token. Nothing is stored.
 * Each token is salted, so a compressed page's size does not leak it (BREACH).
 */
export const createCsrfToken = (secret: string): string => deriveToken(randomBytes(saltBytes), secret);

/** Whether a CSRF token was derived from this secret. */
export function isValidCsrfToken(secret: string, token: string | null): boolean {
  if (token === null) return false;

  const salt = Buffer.from(token.slice(0, saltLength), "base64url");
  return token === deriveToken(salt, secret);
}

function deriveToken(salt: Uint8Array, secret: string): string {
  const encodedSalt = Buffer.from(salt).toString("base64url");
  const proof = createHash("sha256").update(`form ${encodedSalt} ${secret}`).digest("base64url");
  return encodedSalt + proof.slice(0, proofLength);
}
