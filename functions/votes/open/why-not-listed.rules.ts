import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Freeze } from "../../../schemas/freeze.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant, LocalDate } from "../../../schemas/primitives.ts";
import type { Campaign } from "../../../schemas/registry.ts";
import type { Candidate, Voter } from "../../../schemas/session.ts";
import type { VoteRule } from "../../../schemas/vote-rule.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import { reachOf } from "../thresholds.rules.ts";

/** Why a nomination that waits cannot go on the list of a session. */
export type WhyNotListed =
  | { readonly kind: "frozen"; readonly since: Instant }
  | { readonly kind: "published"; readonly until: Instant }
  | { readonly kind: "on-another-list"; readonly title: string }
  | { readonly kind: "campaign-expired"; readonly until?: LocalDate }
  | { readonly kind: "not-secret"; readonly mayVote: number }
  | { readonly kind: "out-of-reach"; readonly mayVote: number; readonly needed: number };

/** What is known of a nomination that waits, and of the session that it would go before. */
export type ListFacts = {
  readonly candidate: Pick<Candidate, "nominationId">;
  /** The mark that keeps it where it is. */
  readonly frozen: Pick<Freeze, "at"> | undefined;
  /** Until when anybody may object. */
  readonly published?: Pick<NonNullable<Nomination["published"]>, "until"> | undefined;
  readonly campaign: Pick<Campaign, "from" | "until"> | undefined;
  readonly electorate: readonly Pick<Voter, "recusedFrom">[];
  readonly rule: VoteRule;
  /** The day of the session. */
  readonly day: LocalDate;
};

/** The first thing that keeps a nomination off the list; undefined when it may be voted on. */
export const whyNotListed = (facts: ListFacts): WhyNotListed | undefined => {
  const { candidate, frozen, published, campaign, electorate, rule, day } = facts;
  if (frozen) return { kind: "frozen", since: frozen.at };
  if (published && dayOf(published.until) >= day)
    return { kind: "published", until: published.until };
  if (campaign === undefined || !inForce(campaign, day)) {
    const until = campaign?.until;
    return { kind: "campaign-expired", ...(until !== undefined && { until }) };
  }
  const { mayVote, needed, passable } = reachOf(candidate, electorate, rule);
  if (mayVote < sessionRules.leastSecret) return { kind: "not-secret", mayVote };
  return passable ? undefined : { kind: "out-of-reach", mayVote, needed };
};
