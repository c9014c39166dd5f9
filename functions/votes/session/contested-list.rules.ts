import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { contestedListRule, defaultClusterRule } from "#schemas/catalogue/votes/vote-rules.ts";
import { roundPlacePools, type SessionPlaces } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { VoteRule } from "#schemas/votes/vote-rule.ts";

/** Whether a regulation replaces the rule for contested lists: it sets the share, or how absent members count. */
export const overridesContestedRule = ({ awards, changes }: VoteRegulation, award: AwardCode): boolean =>
  awards.includes(award) && (changes.passing ?? changes.passingShare ?? changes.absent) !== undefined;

/** Returns the rules to store for a list. They are parsed, because the opening's digest covers them. */
export function selectListRules(
  list: Omit<SessionPlaces, "results">,
  rules: NonNullable<Session["rules"]>,
  regulations: readonly VoteRegulation[],
): NonNullable<Session["rules"]> {
  const pools = roundPlacePools({ ...list, results: [] }, 1);
  const isContested = pools.some(({ nominationIds, places }) => nominationIds.length > places);
  return Object.fromEntries(
    list.candidates.map(({ award }) => {
      const isLowered = isContested && !regulations.some((one) => overridesContestedRule(one, award));
      return [award, VoteRule.parse({ ...rules[award], ...(isLowered && contestedListRule) })];
    }),
  );
}

/** Returns a stored rule as it would have been without the rule for contested lists. */
export function withoutContestedRule(rule: VoteRule): VoteRule {
  const { passing, unconfirmed } = rule;
  // A regulation that sets the same share confirms it.
  const isLowered = unconfirmed !== undefined && JSON.stringify(passing) === JSON.stringify(contestedListRule.passing);
  return isLowered ? { ...rule, passing: defaultClusterRule.passing, absent: defaultClusterRule.absent } : rule;
}
