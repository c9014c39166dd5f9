import { normaliseForSearch } from "../../values/normalise-text.ts";

const maxChangedLetters = 2;

/**
 * Whether a name differs from the submitted one only in accents, case and two letters, so that a correction cannot put
 * another nominee in its place. A digit tells teams and villages apart.
 */
export function isTypoCorrection(submitted: string, corrected: string): boolean {
  const [before, after] = [normaliseForSearch(submitted), normaliseForSearch(corrected)];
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

function isWithinEdits(a: string, b: string, edits: number): boolean {
  if (a === b) return true;
  if (edits === 0) return false;
  let start = 0;
  while (a[start] === b[start]) start += 1;
  const matchesAfter = (skippedInA: number, skippedInB: number) =>
    isWithinEdits(a.slice(start + skippedInA), b.slice(start + skippedInB), edits - 1);
  return matchesAfter(1, 1) || matchesAfter(1, 0) || matchesAfter(0, 1);
}
