import type { OpinionEnd } from "../../../schemas/ballots/ballot-box.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import { opinionWords } from "./opinion.messages.ts";

/** A paper as everybody of the session may know of it: who read it, and what became of it; not whose it is. */
export type ToldOpinion = Omit<OpinionEnd, "end" | "personId"> & Partial<Pick<OpinionEnd, "end">>;

/** A paper of a round that is open. */
export const toldOf = ({ entered, compared, ready }: WrittenOpinion): ToldOpinion => ({
  enteredBy: entered.by,
  ...(ready !== undefined && compared && { comparedBy: compared.by }),
});

/**
 * How many papers were typed in and by whom, how many somebody else has read alike, and what became of
 * them; a sentence each. While a round is open it says the same whoever has voted.
 */
export const opinionStory = (
  opinions: readonly ToldOpinion[],
  names: ReadonlyMap<string, string>,
  language: Language,
): string[] => {
  if (opinions.length === 0) return [];
  const words = opinionWords[language].story;
  const compared = opinions.flatMap(({ comparedBy }) => comparedBy ?? []);
  const waiting = opinions.filter((one) => one.end === undefined && one.comparedBy === undefined);
  const ended = (end: OpinionEnd["end"]) => opinions.filter((one) => one.end === end).length;
  const namesOf = (ids: readonly string[]) =>
    [...new Set(ids)].map((id) => names.get(id) ?? id).join("; ");
  return [
    words.entered(opinions.length, namesOf(opinions.map(({ enteredBy }) => enteredBy))),
    ...(compared.length > 0 ? [words.compared(compared.length, namesOf(compared))] : []),
    ...(waiting.length > 0 ? [words.waiting(waiting.length)] : []),
    ...(["counted", "replaced", "lapsed"] as const).flatMap((end) =>
      ended(end) > 0 ? [words[end](ended(end))] : [],
    ),
  ];
};
