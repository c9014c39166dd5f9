import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { longDate, shortDate } from "../../../schemas/values/dates.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { describePassing } from "../../votes/describe-rule.rules.ts";
import { openingWords } from "../../votes/open/opening.messages.ts";
import { voteWords } from "../../votes/votes.messages.ts";
import { regulateWords } from "./regulate.messages.ts";

/** The bodies that vote on an award: only awards with places per cluster go before a cluster. */
export const votingBodiesOf = (award: AwardCode): VoteRegulation["bodies"] =>
  awardOf(award).perCluster ? ["cluster", "council"] : ["council"];

/** Whether a regulation may still be withdrawn: until the day before it comes into force. */
export const mayWithdraw = ({ from }: VoteRegulation, today: LocalDate): boolean => today < from;

/** What a regulation changes, a sentence each. */
export const changeLines = (
  { changes }: Pick<VoteRegulation, "changes">,
  language: Language,
): string[] => {
  const preview = openingWords[language].preview;
  const messages = regulateWords[language];
  const { quorum, basis, absent, rounds, ties, placesByKind } = changes;
  const passing = changes.passingShare ?? changes.passing;
  const undivided = placesByKind?.alliance === 0 && placesByKind.cooperative === 0;
  return [
    passing && `${describePassing(passing, language)}.`,
    quorum && messages.needsQuorum(shareText(quorum)),
    absent && `${messages.absent}: ${messages.absentOptions[absent].toLocaleLowerCase(language)}.`,
    basis && `${messages.basis}: ${messages.basisOptions[basis].toLocaleLowerCase(language)}.`,
    ties && preview.ties[ties],
    rounds === undefined ? undefined : preview.rounds(rounds),
    undivided ? messages.undivided : placesByKind && voteWords[language].placesByKind(placesByKind),
  ].filter((line) => line !== undefined);
};

/** `2/3`, or `75%`. */
export const shareText = ({ parts: some, of }: { parts: number; of: number }): string =>
  of === 100 ? `${some}%` : `${some}/${of}`;

/** Everything about a regulation, by name, as pages and mails show it. */
export const regulationRows = (regulation: VoteRegulation, language: Language) => {
  const words = regulateWords[language];
  const { number, issuer, from, note, bodies, clusters, awards } = regulation;
  return [
    { label: words.number, value: number },
    { label: words.issuer, value: issuer },
    { label: words.from, value: longDate(from, language) },
    { label: words.bodies, value: bodies.map((body) => words.bodyNames[body]).join("\n") },
    ...(clusters
      ? [{ label: words.clusters, value: clusters.map(({ name }) => name).join("\n") }]
      : []),
    { label: words.awards, value: awards.map((award) => awardTitle(award, language)).join("\n") },
    { label: words.changes, value: changeLines(regulation, language).join("\n") },
    { label: words.note, value: note },
  ];
};

/** How the log names a regulation, whole, so that whoever reads it there knows what was agreed to. */
export const regulationFacts = (regulation: VoteRegulation): Readonly<Record<string, string>> => ({
  regulates: [
    `${regulation.number}, ${regulation.issuer}, ${shortDate(regulation.from)}:`,
    ...changeLines(regulation, "vi"),
  ].join(" "),
  regulation: regulation.id,
  rule: canonical(regulation),
  reason: regulation.note,
});
