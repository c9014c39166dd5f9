import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { describePassingShare } from "#functions/votes/session/describe-rule.rules.ts";
import { nationalAwardCodes, type AwardCode } from "#schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { formatShare, votingBodiesOf } from "./regulation.rules.ts";

const currentRules = (award: AwardCode, today: LocalDate, existingRegulations: readonly VoteRegulation[]) =>
  votingBodiesOf(award).map((body) => ({
    body,
    rule: resolveVoteRule({ body }, award, today, existingRegulations),
  }));

/** Describes the share of votes that an award currently needs, per voting body if they differ. */
export function describeCurrentShare(
  award: AwardCode,
  today: LocalDate,
  existingRegulations: readonly VoteRegulation[],
  language: Language,
): string {
  const shares = currentRules(award, today, existingRegulations).map(({ body, rule: { passing } }) => ({
    body: regulationMessages[language].bodyNames[body],
    share: `${describePassingShare(passing, language)}.`,
  }));
  const [first, ...others] = shares;
  return others.every(({ share }) => share === first?.share)
    ? (first?.share ?? "")
    : shares.map(({ body, share }) => `${body}: ${share}`).join(" ");
}

export function describeCurrentQuorum(today: LocalDate, existingRegulations: readonly VoteRegulation[]): string {
  const rules = nationalAwardCodes.flatMap((award) => currentRules(award, today, existingRegulations));
  return [...new Set(rules.map(({ rule }) => formatShare(rule.quorum)))].join("; ");
}
