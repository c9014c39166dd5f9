import { normaliseForMatch } from "../../values/normalise-text.ts";
import { unitKinds } from "./unit-kinds.rules.ts";

/** A word of a post or a name. A phrase such as `Hợp tác xã` is one word. */
export type Word = {
  /** Equal for all spellings of the word. */
  readonly key: string;
  readonly text: string;
  readonly start: number;
  /** The spaces and punctuation before it. */
  readonly gap: string;
};

const placePhrases = {
  tp: ["thành phố", "t p"],
  tx: ["thị xã"],
  tt: ["thị trấn"],
  kp: ["khu phố"],
  tdp: ["tổ dân phố"],
  hcm: ["hồ chí minh"],
};

/** The longest come first, because one may begin another. */
const phrases = Object.entries({ ...unitKinds, ...placePhrases })
  .flatMap(([key, spellings]) => spellings.map((spelling) => ({ key, parts: normaliseForMatch(spelling).split(" ") })))
  .toSorted((a, b) => b.parts.length - a.parts.length);

/** `HTXNN` and `TPHCM` are two words each. */
const wordPattern = /htx|tp(?=hcm)|[\p{L}\p{M}\d]+(?:['’][\p{L}\p{M}]+)*/giu;

export function splitWords(text: string): Word[] {
  const matches = [...text.matchAll(wordPattern)];
  const keys = matches.map(([word]) => normaliseForMatch(word));
  const words: Word[] = [];
  let end = 0;
  for (const [index, { index: start }] of matches.entries()) {
    if (start < end) continue;
    const phrase = phrases.find(({ parts }) => parts.every((part, offset) => keys[index + offset] === part));
    const last = matches[index + (phrase?.parts.length ?? 1) - 1];
    const gap = text.slice(end, start);
    end = last ? last.index + last[0].length : text.length;
    words.push({ key: phrase?.key ?? keys[index] ?? "", text: text.slice(start, end), start, gap });
  }
  return words;
}

/** Builds a test for the words in a list that spaces separate. */
export function isOneOf(list: string): (word: Word | undefined) => boolean {
  const keys = new Set(normaliseForMatch(list).split(" "));
  return (word) => word !== undefined && keys.has(word.key);
}

export const isUnitKind = isOneOf(Object.keys(unitKinds).join(" "));

/** These begin a further post or link it to a unit, so they belong to no name. */
export const isPostWord = isOneOf("kiêm viên trưởng phó ủy bí phụ chủ đốc tại ở thuộc của");

export const startsClause = ({ gap }: Word): boolean => /[,;:()\p{Pd}]/u.test(gap);

export const isCapitalised = ({ text }: Word): boolean => /^[\p{Lu}\d]/u.test(text);

export const startsWithWords = (words: readonly Word[], start: readonly Word[]): boolean =>
  start.every(({ key }, index) => words[index]?.key === key);

export const containsWords = (words: readonly Word[], part: readonly Word[]): boolean =>
  part.length > 0 && words.some((_, index) => startsWithWords(words.slice(index), part));
