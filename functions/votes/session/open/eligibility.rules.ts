import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Candidate, Voter } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { computePassRequirement } from "../../results/thresholds.rules.ts";

/** Why a waiting nomination cannot be put on a session's list. */
export type IneligibilityReason =
  | { readonly kind: "frozen"; readonly since: Instant }
  | { readonly kind: "duplicate" }
  | { readonly kind: "published"; readonly until: Instant }
  | { readonly kind: "on-another-list"; readonly title: string }
  | { readonly kind: "not-secret"; readonly mayVote: number }
  | { readonly kind: "out-of-reach"; readonly mayVote: number; readonly needed: number };

/** The facts about a waiting nomination and a planned session that determine eligibility. */
export type EligibilityFacts = {
  readonly candidate: Pick<Candidate, "nominationId">;
  readonly concerns: readonly Concern[];
  /** The end of the public objection period. */
  readonly published?: Pick<NonNullable<Nomination["published"]>, "until"> | undefined;
  readonly electorate: readonly Pick<Voter, "recusedFrom">[];
  readonly rule: VoteRule;
  readonly day: LocalDate;
};

export type IneligibleNomination = { readonly nomination: ListedNomination; readonly why: IneligibilityReason };

/** Lists the waiting nominations that a vote leaves out: those with a reason, and those on another list. */
export const listIneligible = (
  waiting: {
    readonly nominations: readonly ListedNomination[];
    readonly elsewhere: readonly { readonly nomination: ListedNomination; readonly title: string }[];
  },
  findReason: (nomination: ListedNomination) => IneligibilityReason | undefined,
): IneligibleNomination[] => [
  ...waiting.nominations.flatMap((nomination) => {
    const why = findReason(nomination);
    return why ? [{ nomination, why }] : [];
  }),
  ...waiting.elsewhere.map(({ nomination, title }) => ({
    nomination,
    why: { kind: "on-another-list", title } as const,
  })),
];

/** Returns what keeps a nominee out of any vote, whether by ballot or in a meeting. */
export function findNomineeExclusion({
  concerns,
  published,
  day,
}: Pick<EligibilityFacts, "concerns" | "day" | "published">): IneligibilityReason | undefined {
  const hold = concerns.find((one) => one.kind === "hold");
  if (hold) return { kind: "frozen", since: hold.since };
  if (concerns.some(({ kind }) => kind === "duplicate")) return { kind: "duplicate" };
  return published && toLocalDate(published.until) >= day ? { kind: "published", until: published.until } : undefined;
}

/** Returns the first reason a nomination cannot be put on a session's list, or undefined if it is eligible. */
export function findIneligibilityReason(facts: EligibilityFacts): IneligibilityReason | undefined {
  const { candidate, electorate, rule } = facts;
  const exclusion = findNomineeExclusion(facts);
  if (exclusion) return exclusion;
  const { mayVote, needed, passable } = computePassRequirement(candidate, electorate, rule);
  if (mayVote < sessionRules.minVotersForSecrecy) return { kind: "not-secret", mayVote };
  return passable ? undefined : { kind: "out-of-reach", mayVote, needed };
}
