import type { AwardCode } from "../../schemas/catalogue/awards.ts";
import { legacyVoteRules } from "../../schemas/catalogue/legacy-vote-rules.ts";
import {
  type AwardRule,
  defaultClusterRule,
  voteRules,
} from "../../schemas/catalogue/vote-rules.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { Candidate, Session } from "../../schemas/session.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { VoteRule } from "../../schemas/vote-rule.ts";
import { inForce } from "../../schemas/values/dates.ts";
import { citedByNumber } from "../nominations/letter/bases.rules.ts";
import { type VotingBody, appliesTo } from "../../schemas/rules/regulation-scope.rules.ts";

/** What a session stores about how it is counted. */
export type SessionRules = Pick<Session, "rules" | "regulations">;

/** The rule by which a session opened on `day` counts an award. */
export const sessionRule = (
  { rules, regulations = [] }: SessionRules,
  award: AwardCode,
  day: LocalDate,
): VoteRule =>
  rules?.[award] ??
  applyRegulations(findRule(legacyVoteRules, award, day), award, day, regulations);

/** The rule that a new session of a body would use: the catalogue's, changed by entered regulations. */
export const ruleFor = (
  body: VotingBody,
  award: AwardCode,
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): VoteRule =>
  applyRegulations(
    body.body === "council" ? councilRule(award, day) : clusterRule(award, day),
    award,
    day,
    regulations.filter((regulation) => appliesTo(regulation, body)),
  );

/**
 * The rules that a new session stores, one for each award on its list. They are parsed so that the
 * digest taken at the opening covers exactly the fields that are read back.
 */
export const rulesForList = (
  body: VotingBody,
  candidates: readonly Pick<Candidate, "award">[],
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): NonNullable<Session["rules"]> => {
  const awards = new Set(candidates.map(({ award }) => award));
  return Object.fromEntries(
    Array.from(awards, (award) => [award, VoteRule.parse(ruleFor(body, award, day, regulations))]),
  );
};

/** The council's rule by the decree of the day, before any entered regulation. */
export const councilRule = (award: AwardCode, day: LocalDate): AwardRule =>
  findRule(voteRules, award, day);

/** A new decree does not change a cluster's rule, except for its preference in ties. */
const clusterRule = (award: AwardCode, day: LocalDate): VoteRule => {
  const { decree, womenFirst } = councilRule(award, day);
  return {
    ...defaultClusterRule,
    decree,
    ...(womenFirst && { womenFirst }),
  };
};

/** Days before the oldest period use the oldest. */
const findRule = (table: readonly AwardRule[], award: AwardCode, day: LocalDate): AwardRule => {
  const period = table.find((rule) => inForce(rule, day)) ?? table.at(0);
  const rules = table.filter(({ from }) => from === period?.from);
  const rule =
    rules.find((one) => one.award === award) ?? rules.find((one) => one.award === "other");
  if (!rule) throw new Error(`No vote rule for ${award} on ${day}`);
  return rule;
};

/** Where two regulations, or a regulation and the catalogue, disagree, the later one wins. */
const applyRegulations = (
  rule: VoteRule,
  award: AwardCode,
  day: LocalDate,
  regulations: readonly VoteRegulation[],
): VoteRule =>
  regulations
    .filter(({ awards, from }) => awards.includes(award) && rule.from <= from && from <= day)
    .toSorted((one, two) => one.from.localeCompare(two.from))
    .reduce(applyRegulation, rule);

/** A regulation that sets the share becomes the rule's source, and so confirms it. */
export const applyRegulation = (
  rule: VoteRule,
  { number, from, changes }: VoteRegulation,
): VoteRule => {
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
    citation: citedByNumber({ number }),
  };
};
