import { formatDocumentCitation } from "#functions/nominations/letters/bases.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { legacyVoteRules } from "#schemas/catalogue/votes/legacy-vote-rules.ts";
import {
  type AwardRule,
  ballotRule,
  defaultClusterRule,
  voteRules,
  blocRule,
} from "#schemas/catalogue/votes/vote-rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { type VotingBody, regulationAppliesTo } from "#schemas/rules/votes/regulation-scope.rules.ts";
import { isInForce } from "#schemas/values/dates.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { VoteRule } from "#schemas/votes/vote-rule.ts";

export type SessionRules = Pick<Session, "rules" | "regulations">;

/**
 * Returns the voting rule for an award in a session opened on `day`. Older sessions store no rules and use the legacy
 * table.
 */
export const sessionRule = ({ rules, regulations = [] }: SessionRules, award: AwardCode, day: LocalDate): VoteRule =>
  rules?.[award] ?? applyRegulations(findRule(legacyVoteRules, award, day), award, day, regulations);

/**
 * Returns the voting rule that a new session of `body` would use: the catalogue's rule with the entered regulations
 * applied.
 */
export const resolveVoteRule = (
  body: VotingBody,
  award: AwardCode,
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): VoteRule =>
  applyRegulations(
    body.body === "council"
      ? councilRule(award, day)
      : { ...clusterRule(award, day), ...(body.allianceId !== undefined && blocRule) },
    award,
    day,
    regulations.filter((regulation) => regulationAppliesTo(regulation, body)),
  );

/**
 * Returns the rules to store on a new session, one per award on its list. They are parsed so that the opening digest
 * covers exactly the fields that are read back.
 */
export function resolveSessionRules(
  body: VotingBody,
  candidates: readonly Pick<Candidate, "award">[],
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): NonNullable<Session["rules"]> {
  const awards = new Set(candidates.map(({ award }) => award));
  return Object.fromEntries(
    Array.from(awards, (award) => [
      award,
      VoteRule.parse({ ...resolveVoteRule(body, award, day, regulations), ...ballotRule }),
    ]),
  );
}

/** Returns the council's voting rule under the decree in force on `day`, ignoring entered regulations. */
export const councilRule = (award: AwardCode, day: LocalDate): AwardRule => findRule(voteRules, award, day);

/** A new decree changes only the tie-break preference of a cluster's rule. */
function clusterRule(award: AwardCode, day: LocalDate): VoteRule {
  const { decree, womenFirst } = councilRule(award, day);
  return {
    ...defaultClusterRule,
    decree,
    ...(womenFirst && { womenFirst }),
  };
}

/** Days before the oldest period use that period's rule. */
function findRule(table: readonly AwardRule[], award: AwardCode, day: LocalDate): AwardRule {
  const period = table.find((rule) => isInForce(rule, day)) ?? table.at(0);
  const rules = table.filter(({ from }) => from === period?.from);
  const rule =
    rules.find((candidate) => candidate.award === award) ?? rules.find((candidate) => candidate.award === "other");
  if (!rule) throw new Error(`No vote rule for ${award} on ${day}`);
  return rule;
}

/**
 * Applies the regulations in date order. On a conflict with another regulation or the catalogue, the later one wins.
 */
const applyRegulations = (
  rule: VoteRule,
  award: AwardCode,
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): VoteRule =>
  regulations
    .filter(({ awards, from }) => awards.includes(award) && rule.from <= from && from <= day)
    .toSorted((a, b) => a.from.localeCompare(b.from))
    .reduce(applyRegulation, rule);

/**
 * Returns a voting rule with a regulation's changes applied. A regulation that sets the passing share becomes the
 * rule's source and clears `unconfirmed`.
 */
export function applyRegulation(rule: VoteRule, { number, from, changes }: VoteRegulation): VoteRule {
  const changed = {
    ...rule,
    from,
    quorum: changes.quorum ?? rule.quorum,
    basis: changes.basis ?? rule.basis,
    absent: changes.absent ?? rule.absent,
    rounds: changes.rounds ?? rule.rounds,
    ties: changes.ties ?? rule.ties,
    ...(changes.placesByKind && { placesByKind: changes.placesByKind }),
  };
  const passing = changes.passingShare ?? changes.passing;
  if (!passing) return changed;
  const { unconfirmed: _unconfirmed, ...confirmed } = changed;
  return {
    ...confirmed,
    passing,
    source: number,
    citation: formatDocumentCitation({ number }),
  };
}
