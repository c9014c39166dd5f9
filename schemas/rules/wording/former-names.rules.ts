import type { NamedUnit } from "../registry/nominee-name.rules.ts";
import { findMentions, type Mention, staysWithinNames } from "./unit-mention.rules.ts";
import { splitWords, type Word } from "./words.rules.ts";

/** Gives a renamed unit its registered name where a text has a short form of a former one. */
export function replaceFormerShortNames(text: string, unit: NamedUnit | undefined): string {
  if (!unit?.calledBefore) return text;
  const [words, name] = [splitWords(text), splitWords(unit.name)];
  const former = findFormerMentions(words, unit.calledBefore.map(splitWords), name);

  // A text with both names means both, as in `HTX An Phú (nay là HTX Hưng Thịnh)`, unless a list's columns were joined.
  const followsFormer = ({ start }: Mention): boolean => former.some(({ end }) => end === start);
  if (!findMentions(words, name).every(followsFormer)) return text;
  return former.reduceRight((rest, { start, end }) => replaceWords(rest, words.slice(start, end), unit.name), text);
}

/** In the order of the text. Of two that overlap, the earlier or longer counts. */
function findFormerMentions(words: readonly Word[], formerNames: readonly Word[][], name: readonly Word[]): Mention[] {
  const mentions = formerNames
    .flatMap((formerName) =>
      findMentions(words, formerName).filter(({ start, end }) =>
        staysWithinNames(words.slice(start, end), [...formerName, ...name]),
      ),
    )
    .toSorted((a, b) => a.start - b.start || b.end - a.end);
  return mentions.filter(({ start }, index) => mentions.slice(0, index).every(({ end }) => end <= start));
}

function replaceWords(text: string, words: readonly Word[], replacement: string): string {
  const [first, last] = [words[0], words.at(-1)];
  if (!first || !last) return text;

  const after = text.slice(last.start + last.text.length);
  const opensQuote = words.slice(1).some(({ gap }) => /["“]/u.test(gap));
  return text.slice(0, first.start) + replacement + (opensQuote ? after.replace(/^["”]/u, "") : after);
}
