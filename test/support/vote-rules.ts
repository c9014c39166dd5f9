import { resolveSessionRules } from "#functions/votes/session/applicable-rule.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { contestedListRule } from "#schemas/catalogue/votes/vote-rules.ts";
import type { VotingBody } from "#schemas/rules/votes/regulation-scope.rules.ts";
import type { VoteChoice } from "#schemas/votes/ballot-answer.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { anId } from "./a-session.ts";

/** A day on which the shares of 80% and 90% and the preference for women all apply. */
export const ruleDay = "2025-10-10";

const resolveRule = (body: VotingBody, award: AwardCode, day = ruleDay): VoteRule =>
  resolveSessionRules(body, [{ award }], day, [])[award]!;

const cluster = resolveRule({ body: "cluster" }, "FLAG_VCA");

/** The rules that a session stores when it opens. Sessions of earlier releases keep the last two. */
export const rules = {
  "the council on a title": resolveRule({ body: "council" }, "FIGHTER_SECTOR"),
  "the council on a flag": resolveRule({ body: "council" }, "FLAG_VCA"),
  "the council on a certificate": resolveRule({ body: "council" }, "MERIT_BCH"),
  "a cluster": cluster,
  "a cluster on 30/6/2025": resolveRule({ body: "cluster" }, "FLAG_VCA", "2025-06-30"),
  "a cluster with too few flags": { ...cluster, ...contestedListRule },
  "a bloc": resolveRule({ body: "cluster", allianceId: "lm-kon-tum" }, "FLAG_VCA"),
  "a cluster of data format 10": { ...cluster, ranking: undefined, secondChance: undefined },
  "the council of data format 12": { ...resolveRule({ body: "council" }, "FIGHTER_SECTOR"), secondChance: undefined },
} satisfies Record<string, VoteRule>;

export type RuleName = keyof typeof rules;

const choices: Record<string, VoteChoice> = { y: "agree", n: "disagree", r: "return", a: "abstain" };

/** Builds the answers on a nominee, one per letter: yes, no, return or abstain. A `-` is no answer. */
export function toAnswers(letters: string, nominee = 1) {
  return Array.from(letters).flatMap((letter) => {
    const choice = choices[letter];
    return choice ? [{ nominationId: anId("n", nominee), choice }] : [];
  });
}

/** Builds one ballot per position. Each string has all the answers on one nominee, in the order of the list. */
export function toBallots(votes: readonly string[]) {
  return Array.from(votes[0] ?? "", (_, voter) => ({
    answers: votes.flatMap((letters, index) => toAnswers(letters.charAt(voter), index + 1)),
  }));
}
