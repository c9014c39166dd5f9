import type { Language } from "../../schemas/primitives.ts";
import type { VoteRule } from "../../schemas/vote-rule.ts";
import { openingWords } from "./open/opening.messages.ts";

/** The share that a nominee needs, as a sentence without its full stop. */
export const describePassing = (passing: VoteRule["passing"], language: Language): string => {
  const messages = openingWords[language].preview.passing;
  if (passing === "majority") return messages.majority;
  return "percent" in passing
    ? messages.percent(passing.percent)
    : messages.share(passing.parts, passing.of);
};

/** Where a rule's share comes from, and whether it is confirmed. For officials' pages, never for documents. */
export const describeSource = (
  { citation, source, unconfirmed }: VoteRule,
  language: Language,
): string => {
  const messages = openingWords[language].preview;
  if (citation === undefined) return messages.defaultSource;
  return [
    messages.source(source),
    ...(unconfirmed === undefined ? [] : [messages.unconfirmed]),
  ].join(" ");
};

/** A whole rule, one sentence per line. Ties matter only for an award with limited places. */
export const describeRule = (rule: VoteRule, hasPlaces: boolean, language: Language): string[] => {
  const messages = openingWords[language].preview;
  return [
    `${describePassing(rule.passing, language)}, ${messages.basis[rule.absent][rule.basis]}.`,
    messages.returning(rule.returning.parts, rule.returning.of),
    ...(hasPlaces ? [messages.ties[rule.ties], messages.rounds(rule.rounds)] : []),
    describeSource(rule, language),
  ];
};
