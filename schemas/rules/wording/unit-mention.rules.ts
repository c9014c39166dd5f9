import { isProvinceRank, isRank } from "./places.rules.ts";
import {
  isCapitalised,
  isOneOf,
  isPostWord,
  isUnitKind,
  splitWords,
  startsClause,
  startsWithWords,
  type Word,
} from "./words.rules.ts";

/** The words from `start` up to, but without, `end`. */
export type Mention = { readonly start: number; readonly end: number };

/** `HTX`, `Nông nghiệp` and `Hương Sen`. A name that begins with no kind of unit has no short form. */
function splitUnitName([first, ...rest]: readonly Word[]) {
  const named = rest.filter((word) => !isRank(word));
  return { kind: isUnitKind(first) ? first?.key : undefined, trade: named.slice(0, -2), ending: named.slice(-2) };
}

/** Finds where a text names a unit, in full or by its kind and the last two words of its name. */
export function findMentions(words: readonly Word[], unitName: readonly Word[]): Mention[] {
  return words.flatMap((_, start) => {
    const end = startsWithWords(words.slice(start), unitName)
      ? start + unitName.length
      : findEndOfShortName(words, start, unitName);
    return end === undefined || continuesName(words.slice(end)) ? [] : [{ start, end }];
  });
}

const isNumberWord = isOneOf("số");

/** `HTX Hòa Bình` and `HTX Hòa 2` are other units than `HTX Hòa`. */
function continuesName([next]: readonly Word[]): boolean {
  if (!next || startsClause(next) || isRank(next) || isPostWord(next)) return false;
  return isCapitalised(next) || isNumberWord(next);
}

function findEndOfShortName(words: readonly Word[], start: number, unitName: readonly Word[]): number | undefined {
  const { kind, trade, ending } = splitUnitName(unitName);
  if (kind === undefined || ending.length === 0 || readKind(words, start) !== kind) return undefined;

  const endingStart = words.findIndex((_, index) => index > start && startsWithWords(words.slice(index), ending));
  if (endingStart === -1) return undefined;

  const between = words.slice(start + 1, endingStart);
  const isKindCertain = isUnitKind(words[start]) || between.length === 0;
  const isOneClause = words
    .slice(start + 1, endingStart + 1)
    .every((word) => !startsClause(word) || continuesTrade(word, trade));
  return isKindCertain && isOneClause && agreesWithTrade(between, trade) ? endingStart + ending.length : undefined;
}

const isFund = isOneOf("quỹ");
/** The last words of the titles after which `Quỹ` alone is the credit fund. */
const endsTitle = isOneOf("đốc gđ tịch hđqt trị trưởng soát viên toán");
const creditPost = splitWords("tín dụng");
const formsCashPost = isOneOf("thủ ngân kho");

/** `Quỹ` is a kind of unit in `Giám đốc Quỹ`, but not in `Cán bộ ngân quỹ`. */
function readKind(words: readonly Word[], index: number): string | undefined {
  const [before, word] = [words[index - 1], words[index]];
  if (!isFund(word)) return isUnitKind(word) ? word?.key : undefined;

  const followsCreditPost = startsWithWords(words.slice(0, index).slice(-creditPost.length), creditPost);
  return endsTitle(before) || isFund(before) || followsCreditPost ? "qtdnd" : undefined;
}

const isAbbreviation = ({ key }: Word): boolean => /^[b-dđf-hj-np-tv-xz]+$/u.test(key);

const isAmong = (words: readonly Word[], word: Word): boolean => words.some(({ key }) => key === word.key);

/** As after the dash in `HTX NN - DV Hương Sen`. */
const continuesTrade = (word: Word, trade: readonly Word[]): boolean =>
  /^[\s\p{Pd}]+$/u.test(word.gap) && (isAbbreviation(word) || isAmong(trade, word));

const isAnd = isOneOf("và");

/** One may say more than the other, but `HTX vận tải Hương Sen` is not `HTX Nông nghiệp Hương Sen`. */
function agreesWithTrade(typed: readonly Word[], trade: readonly Word[]): boolean {
  const listOnlyIn = (words: readonly Word[], others: readonly Word[]) =>
    words.filter((word) => !isAmong(others, word) && !isRank(word) && !isAnd(word));
  const added = listOnlyIn(typed, trade);
  if (added.some((word) => isPostWord(word) || isUnitKind(word))) return false;
  return added.every(isAbbreviation) || listOnlyIn(trade, typed).every(isAbbreviation);
}

/** Whether the words say nothing but what these names say, so that nothing is lost if a name replaces them. */
export const staysWithinNames = (words: readonly Word[], names: readonly Word[]): boolean =>
  words.every((word) => isAmong(names, word) || isFund(word) || isAbbreviation(word) || isRank(word) || isAnd(word));

/** Finds where a text only begins a unit's name, as in `Giám đốc HTX` or `Chủ tịch Liên minh HTX tỉnh`. */
export function findBegunNames(words: readonly Word[], unitName: readonly Word[]): Mention[] {
  const { kind, trade } = splitUnitName(unitName);
  const initials = trade.map((word) => (isAnd(word) ? "" : word.key.normalize("NFD").charAt(0))).join("");
  const isPartOfName = (word: Word) =>
    isAmong(trade, word) ||
    (isAbbreviation(word) && initials.includes(word.key)) ||
    (isProvinceRank(word) && isProvinceRank(unitName[1]));

  return words.flatMap((_, start) => {
    if (kind === undefined || readKind(words, start) !== kind) return [];
    if (kind === "qtdnd" && formsCashPost(words[start - 1])) return [];
    const end = words.findIndex((word, index) => index > start && (startsClause(word) || !isPartOfName(word)));
    return [{ start, end: end === -1 ? words.length : end }];
  });
}
