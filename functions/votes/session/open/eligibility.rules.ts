import { sessionRules } from "../../../../schemas/catalogue/votes/session-rules.ts";
import type { Concern } from "../../../../schemas/nominations/concern.ts";
import type { Nomination } from "../../../../schemas/nominations/nomination.ts";
import type { Instant, LocalDate } from "../../../../schemas/primitives.ts";
import type { Campaign } from "../../../../schemas/registry/registry.ts";
import { toLocalDate, isInForce } from "../../../../schemas/values/dates.ts";
import type { Candidate, Voter } from "../../../../schemas/votes/session.ts";
import type { VoteRule } from "../../../../schemas/votes/vote-rule.ts";
import { computePassRequirement } from "../../results/thresholds.rules.ts";

/** Why a waiting nomination cannot be put on a session's list. */
export type IneligibilityReason =
  | { readonly kind: "frozen"; readonly since: Instant }
  | { readonly kind: "duplicate" }
  | { readonly kind: "published"; readonly until: Instant }
  | { readonly kind: "on-another-list"; readonly title: string }
  | { readonly kind: "campaign-expired"; readonly until?: LocalDate }
  | { readonly kind: "not-secret"; readonly mayVote: number }
  | { readonly kind: "out-of-reach"; readonly mayVote: number; readonly needed: number };

/** The facts about a waiting nomination and a planned session that determine eligibility. */
export type EligibilityFacts = {
  readonly candidate: Pick<Candidate, "nominationId">;
  readonly concerns: readonly Concern[];
  /** The end of the public objection period. */
  readonly published?: Pick<NonNullable<Nomination["published"]>, "until"> | undefined;
  /** A province's own season belongs to no campaign. */
  readonly campaign: Pick<Campaign, "from" | "until"> | "none-needed" | undefined;
  readonly electorate: readonly Pick<Voter, "recusedFrom">[];
  readonly rule: VoteRule;
  readonly day: LocalDate;
};

/**
 * Returns the first reason a nomination cannot be put on a session's list, or undefined if it is
 * eligible.
 */
export const findIneligibilityReason = (facts: EligibilityFacts): IneligibilityReason | undefined => {
  const { candidate, concerns, published, campaign, electorate, rule, day } = facts;
  const hold = concerns.find((one) => one.kind === "hold");
  if (hold) return { kind: "frozen", since: hold.since };
  if (concerns.some(({ kind }) => kind === "duplicate")) return { kind: "duplicate" };
  if (published && toLocalDate(published.until) >= day) return { kind: "published", until: published.until };
  if (campaign !== "none-needed" && (campaign === undefined || !isInForce(campaign, day))) {
    const until = campaign?.until;
    return { kind: "campaign-expired", ...(until !== undefined && { until }) };
  }
  const { mayVote, needed, passable } = computePassRequirement(candidate, electorate, rule);
  if (mayVote < sessionRules.minVotersForSecrecy) return { kind: "not-secret", mayVote };
  return passable ? undefined : { kind: "out-of-reach", mayVote, needed };
};
