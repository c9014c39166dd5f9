import { normaliseForMatch, normaliseForSearch } from "../../values/normalise-text.ts";
import { isVietnameseSyllable } from "../../values/syllables.ts";
import { isWithinEdits } from "./typo.rules.ts";

/** `newWord`: it says something that the dossier does not. `rank`: it drops or moves a word such as "Phó". */
export type RewordingRefusal = "newWord" | "rank";

/**
 * Checks that a post says nothing that the submitted one does not. Words keep their order. They may be removed, spelled
 * out from initials, taken from the unit's name, or corrected for a typo.
 */
export function findRewordingRefusal(
  submitted: string,
  reworded: string,
  unitName: string,
): RewordingRefusal | undefined {
  const [before, after, unit] = [splitPost(submitted), splitPost(reworded), listUnitWords(unitName)];
  if (!canDerive(before, after, unit, new Set())) return "newWord";
  return canDerive(before, after, unit, listRankIndexes(before)) ? undefined : "rank";
}

type PostWord = {
  /** In lower case, with its accents. */
  readonly text: string;
  /** Without accents. */
  readonly letters: string;
  readonly isInitials: boolean;
  readonly opensClause: boolean;
};

/** A question mark is a letter that a wrong encoding damaged. */
const wordPattern = /(?<gap>[^\p{L}\p{M}\p{N}?]*)(?<written>[\p{L}\p{M}\p{N}?]+)/gu;

function splitPost(post: string): PostWord[] {
  const matches = [...post.replaceAll("&", " và ").matchAll(wordPattern)].map(({ groups }) => ({ ...groups }));
  const words = matches.map(({ gap = "", written = "" }) => ({ gap, written, letters: normaliseForSearch(written) }));
  return words.map(({ gap, written, letters }, index) => {
    const previous = words[index - 1]?.letters ?? "";
    return {
      text: normaliseForMatch(written),
      letters,
      isInitials: isInitials(written, letters),
      opensClause: ["", "kiem", "va", "la"].includes(previous) || /[,;:(/\p{Pd}]/u.test(gap),
    };
  });
}

/** "UBND" and "gđ" are initials. "GIÁM" and "Pleiku" are not. */
function isInitials(written: string, letters: string): boolean {
  const isCapitals = /^\p{Lu}+$/u.test(written) && !isVietnameseSyllable(written);
  return isCapitals || /^[^aeiouy?\d]+$/u.test(letters);
}

/** A cooperative's name has both ways to write its kind. */
const listUnitWords = (name: string): string[] =>
  splitPost(name.replaceAll(/hợp tác xã|\bhtx\b/giu, "HTX hợp tác xã")).map(({ letters }) => letters);

/** At the start of a clause these say deputy, former, acting, assistant or secretary, in words or by an initial. */
const qualifiers = new Set(["pho", "nguyen", "cuu", "quyen", "tro", "thu", "p", "q"]);

/** Lists the words without which the person would hold a higher post, each with the word that it qualifies. */
function listRankIndexes(words: readonly PostWord[]): Set<number> {
  const indexes = new Set<number>();
  for (const [index, word] of words.entries()) {
    const qualifiesNext = (word.opensClause || indexes.has(index)) && isQualifier(word, words[index + 1]);
    // "Tổ phó" and "PGĐ" are whole posts.
    const isDeputy = word.text === "phó" || (word.isInitials && /^p./u.test(word.letters));
    if (qualifiesNext || isDeputy) indexes.add(index);
    if (qualifiesNext) indexes.add(index + 1);
  }
  return indexes;
}

/** "Thư ký Giám đốc" is no director, but "Thủ quỹ" qualifies nothing. */
const isQualifier = ({ letters }: PostWord, next: PostWord | undefined): boolean =>
  qualifiers.has(letters) && (letters !== "thu" || /^k[iy]$/u.test(next?.letters ?? ""));

/** Words that raise or lower a post. Neither a unit's name nor a changed letter may bring one in. */
const rankWords = new Set(["truong", "tong", "chanh", "pho"]);

const maxTypos = 2;

/** Whether `after` can be made from `before` without removing the words at `keptIndexes`. */
function canDerive(
  before: readonly PostWord[],
  after: readonly PostWord[],
  unit: readonly string[],
  keptIndexes: ReadonlySet<number>,
): boolean {
  const failed = new Set<string>();

  function derivesFrom(from: number, to: number, typos: number): boolean {
    const state = `${from} ${to} ${typos}`;
    if (typos > maxTypos || failed.has(state)) return false;
    const word = before[from];
    if (!word && to === after.length) return to > 0;

    const isKept = keptIndexes.has(from);
    const readings = word ? listReadings(word, after.slice(to), isKept) : [];
    if (readings.some(({ length, isTypo }) => derivesFrom(from + 1, to + length, typos + Number(isTypo)))) return true;
    if (word && !isKept && derivesFrom(from + 1, to, typos)) return true;

    const splitsRank = isKept && keptIndexes.has(from - 1);
    if (!splitsRank && continuesUnitName(after, to, unit) && derivesFrom(from, to + 1, typos)) return true;
    failed.add(state);
    return false;
  }

  return derivesFrom(0, 0, 0);
}

/** How many of the next words stand for one submitted word. */
type Reading = { readonly length: number; readonly isTypo: boolean };

function listReadings(word: PostWord, next: readonly PostWord[], statesRank: boolean): Reading[] {
  const [first, second] = next;
  if (!first) return [];

  const isSame = isWithinEdits(word.letters, first.letters, 0) && (word.text !== "phó" || first.text === "phó");
  const lacksSpace =
    second !== undefined && !isVietnameseSyllable(word.text) && word.letters === first.letters + second.letters;
  const lengths = [...(isSame ? [1] : []), ...(lacksSpace ? [2] : []), ...listSpelledOutLengths(word, next)];
  const isTypo = !(statesRank && qualifiers.has(word.letters)) && isMistyped(word, first);
  return [...lengths.map((length) => ({ length, isTypo: false })), ...(isTypo ? [{ length: 1, isTypo }] : [])];
}

/** Initials may be spelled out in part, as "HTXNN" is in "HTX nông nghiệp". */
function listSpelledOutLengths({ isInitials: hasInitials, letters }: PostWord, next: readonly PostWord[]): number[] {
  if (!hasInitials) return [];
  const initials = next.slice(0, letters.length).map((one) => (one.isInitials ? one.letters : one.letters.charAt(0)));
  return initials.flatMap((_, index) => (initials.slice(0, index + 1).join("") === letters ? index + 1 : []));
}

/** Two letters turn most syllables into others, and one letter turns "GĐ" into "TGĐ". A number is never a typo. */
function isMistyped(typed: PostWord, corrected: PostWord): boolean {
  if (typed.isInitials || corrected.isInitials || /\d/u.test(typed.letters + corrected.letters)) return false;
  if (!isVietnameseSyllable(typed.text)) return isWithinEdits(typed.letters, corrected.letters, 2);
  return !rankWords.has(corrected.letters) && isWithinEdits(typed.letters, corrected.letters, 1);
}

/** The unit's words follow a post in their own order, so that the 2 of "HTX Phước Lâm 2" cannot number a team. */
function continuesUnitName(words: readonly PostWord[], index: number, unit: readonly string[]): boolean {
  const [previous, word] = [words[index - 1], words[index]];
  if (!previous || !word) return false;

  const opensName = word.letters === unit[0] || (unit[0] === "htx" && word.letters === unit[1]);
  if (opensName) return !rankWords.has(word.letters);
  return unit.slice(0, Math.max(0, unit.lastIndexOf(word.letters))).includes(previous.letters);
}
