import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { citeRegulation } from "#functions/nominations/letters/bases.rules.ts";
import { describePassingShare } from "#functions/votes/session/describe-rule.rules.ts";
import { openingMessages } from "#functions/votes/session/open/opening.messages.ts";
import { voteMessages } from "#functions/votes/session/votes.messages.ts";
import { getAward, type AwardCode } from "#schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { SeatEventFacts } from "#schemas/registry/seat-event-facts.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { regulationMessages } from "./regulate.messages.ts";

/** Returns the bodies that vote on an award. Only awards with places per cluster go before a cluster. */
export const votingBodiesOf = (award: AwardCode): VoteRegulation["bodies"] =>
  getAward(award).perCluster ? ["cluster", "council"] : ["council"];

/** Returns whether a regulation can still be withdrawn, which is until the day before it takes effect. */
export const canWithdrawRegulation = ({ from }: VoteRegulation, today: LocalDate): boolean => today < from;

/** Describes what a regulation changes, one sentence per change. */
export function describeRuleChanges({ changes }: Pick<VoteRegulation, "changes">, language: Language): string[] {
  const preview = openingMessages[language].preview;
  const messages = regulationMessages[language];
  const { quorum, basis, absent, rounds, ties, placesByKind } = changes;
  const passing = changes.passingShare ?? changes.passing;
  const undivided = placesByKind?.alliance === 0 && placesByKind.cooperative === 0;
  return [
    passing && `${describePassingShare(passing, language)}.`,
    quorum && messages.needsQuorum(formatShare(quorum)),
    absent && `${messages.absent}: ${messages.absentOptions[absent].toLocaleLowerCase(language)}.`,
    basis && `${messages.basis}: ${messages.basisOptions[basis].toLocaleLowerCase(language)}.`,
    ties && `${messages.ties}: ${messages.tiesOptions[ties].toLocaleLowerCase(language)}.`,
    rounds === undefined ? undefined : preview.rounds(rounds),
    undivided ? messages.undivided : placesByKind && voteMessages[language].placesByKind(placesByKind),
  ].filter((line) => line !== undefined);
}

/** Formats a share as a fraction or a percentage: `2/3` or `75%`. */
export const formatShare = ({ parts: numerator, of }: { parts: number; of: number }): string =>
  of === 100 ? `${numerator}%` : `${numerator}/${of}`;

export function describeRegulationFields(regulation: VoteRegulation, language: Language) {
  const messages = regulationMessages[language];
  const { number, issuer, from, note, bodies, clusters, awards } = regulation;
  return [
    { label: messages.number, value: number },
    { label: messages.issuer, value: issuer },
    { label: messages.citation, value: citeRegulation(regulation) },
    { label: messages.from, value: formatLongDate(from, language) },
    { label: messages.bodies, value: bodies.map((body) => messages.bodyNames[body]).join("\n") },
    ...(clusters ? [{ label: messages.clusters, value: clusters.map(({ name }) => name).join("\n") }] : []),
    {
      label: messages.awards,
      value: awards.map((award) => awardTitle(award, language)).join("\n"),
    },
    { label: messages.changes, value: describeRuleChanges(regulation, language).join("\n") },
    { label: messages.note, value: note },
  ];
}

/**
 * Returns the seat log fields for a regulation. They contain the whole rule, so that the log shows exactly what was
 * approved.
 */
export const regulationLogFacts = (regulation: VoteRegulation): SeatEventFacts["regulated"] => ({
  regulates: [
    `${regulation.number}, ${regulation.issuer}, ${formatShortDate(regulation.from)}:`,
    ...describeRuleChanges(regulation, "vi"),
  ].join(" "),
  regulation: regulation.id,
  rule: canonicalJson(regulation),
  reason: regulation.note,
});
