import type { WrittenOpinionOutcome } from "#schemas/ballots/ballot-box.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Language } from "#schemas/primitives.ts";
import { opinionMessages } from "./opinion.messages.ts";

/** What a session's page may show of a written opinion: its readers and outcome, but not whose it is. */
export type OpinionSummary = Omit<WrittenOpinionOutcome, "end" | "personId"> &
  Partial<Pick<WrittenOpinionOutcome, "end">>;

/** Reduces a written opinion of the open round to its readers. */
export const toOpinionSummary = ({ entered, compared, ready }: WrittenOpinion): OpinionSummary => ({
  enteredBy: entered.by,
  ...(ready !== undefined && compared && { comparedBy: compared.by }),
});

/**
 * Summarises a session's written opinions, one sentence each for how many were entered and by whom, how many a second
 * reader confirmed, and their outcomes. While a round is open, it does not depend on who has voted.
 */
export function summarizeOpinions(
  opinions: readonly OpinionSummary[],
  names: ReadonlyMap<string, string>,
  language: Language,
): string[] {
  if (opinions.length === 0) return [];
  const messages = opinionMessages[language].summary;
  const compared = opinions.flatMap(({ comparedBy }) => comparedBy ?? []);
  const waiting = opinions.filter((opinion) => opinion.end === undefined && opinion.comparedBy === undefined);
  const countWithOutcome = (end: WrittenOpinionOutcome["end"]) =>
    opinions.filter((opinion) => opinion.end === end).length;
  const formatNames = (ids: readonly string[]) => [...new Set(ids)].map((id) => names.get(id) ?? id).join("; ");
  return [
    messages.entered(opinions.length, formatNames(opinions.map(({ enteredBy }) => enteredBy))),
    ...(compared.length > 0 ? [messages.compared(compared.length, formatNames(compared))] : []),
    ...(waiting.length > 0 ? [messages.waiting(waiting.length)] : []),
    ...(["counted", "replaced", "lapsed"] as const).flatMap((end) =>
      countWithOutcome(end) > 0 ? [messages[end](countWithOutcome(end))] : [],
    ),
  ];
}
