import { maskDamagedLetters } from "../../values/damaged-text.ts";
import { normaliseForSearch } from "../../values/normalise-text.ts";

const maxChangedLetters = 2;

/**
 * Whether a name differs from the submitted one only in accents, case and two letters, so that a correction cannot put
 * another nominee in its place. A digit tells teams and villages apart. Restoring a letter that a wrong encoding
 * damaged counts as an accent.
 */
export function isTypoCorrection(submitted: string, corrected: string): boolean {
  const before = normaliseForSearch(maskDamagedLetters(submitted));
  const after = normaliseForSearch(maskDamagedLetters(corrected));
  const numbersIn = (text: string) => text.match(/\p{N}+/gu)?.join();
  if (addsSymbol(submitted, corrected)) return false;
  return numbersIn(before) === numbersIn(after) && isWithinEdits(before, after, maxChangedLetters);
}

/**
 * What names do not use, and the comparison would overlook or count as one letter: a symbol, a letter of another
 * alphabet, or more accents than the two of "ệ".
 */
const symbolPattern = /[^\p{Script=Latin}\p{M} .,'‘’ʼ–-]|\p{M}{3,}|(?<![\p{L}\p{M}])\p{M}/gu;

/** A symbol that the submitted name has, such as the "&" of a unit, may stay. */
function addsSymbol(submitted: string, corrected: string): boolean {
  const [before, after] = [submitted.normalize("NFD"), corrected.normalize("NFD")];
  return (after.match(symbolPattern) ?? []).some((symbol) => after.split(symbol).length > before.split(symbol).length);
}

/** Compares texts without accents. An edit adds, removes or replaces one letter. */
export function isWithinEdits(a: string, b: string, edits: number): boolean {
  let start = 0;
  while (start < a.length && isSameLetter(a.charAt(start), b.charAt(start))) start += 1;
  if (start === a.length && start === b.length) return true;
  if (edits === 0) return false;

  const matchesAfter = (skippedInA: number, skippedInB: number) =>
    isWithinEdits(a.slice(start + skippedInA), b.slice(start + skippedInB), edits - 1);
  return matchesAfter(1, 1) || matchesAfter(1, 0) || matchesAfter(0, 1);
}

/** Only a vowel or "đ" can have been lost, because every encoding has the other letters. */
function isSameLetter(submitted: string, corrected: string): boolean {
  return submitted === corrected || (submitted === "?" && /[aeiouyd]/u.test(corrected));
}
