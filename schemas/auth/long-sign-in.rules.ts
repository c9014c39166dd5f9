/*
 * A long sign-in lasts 30 days. For twelve hours it is like any other. After that it is old, and serves only a unit's
 * work on dossiers.
 */

import type { Instant, LocalDate } from "../primitives.ts";
import type { PersonRole } from "../registry/registry.ts";
import { addSeconds, isCurrentOrFuture, isInForce, toLocalDate } from "../values/dates.ts";
import { type WebSession, webSessionSeconds } from "./web-session.ts";

type Lifetime = Pick<WebSession, "createdAt" | "expires">;

/** Both times are signed, so nobody can make an ordinary sign-in long. */
export const isLongSignIn = (session: Lifetime): boolean => session.expires > becomesOldAt(session);

export const isOldSignIn = (session: Lifetime, now: Instant): boolean => now >= becomesOldAt(session);

const becomesOldAt = ({ createdAt }: Lifetime): Instant => addSeconds(createdAt, webSessionSeconds);

/** Whether a person with these terms is an officer on that day, and has no other role then or later. */
export function mayStaySignedIn(terms: readonly PersonRole[], day: LocalDate): boolean {
  const remaining = terms.filter((term) => isCurrentOrFuture(term, day));
  return remaining.some((term) => isInForce(term, day)) && remaining.every(({ role }) => role === "officer");
}

/**
 * Whether a person's terms still allow her old sign-in. Ended terms count too, so that a sign-in which a new role has
 * stopped does not return when that role ends.
 */
export function doTermsAllowOldSignIn(
  { createdAt }: Lifetime,
  terms: readonly PersonRole[],
  today: LocalDate,
): boolean {
  const signInDay = toLocalDate(createdAt);
  const hasNewTerm = terms.some(
    (term) => isCurrentOrFuture(term, signInDay) && signInDay < term.from && term.from <= today,
  );
  return !hasNewTerm && mayStaySignedIn(terms, signInDay) && mayStaySignedIn(terms, today);
}

/** A backup may hold a sign-in that its owner has ended since. */
export function predatesRestore(
  { createdAt }: Lifetime,
  { isHeld, liveSince }: { readonly isHeld: boolean; readonly liveSince?: Instant | undefined },
): boolean {
  return isHeld || (liveSince !== undefined && createdAt < liveSince);
}
