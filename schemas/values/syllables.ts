/** The five tone marks of Vietnamese, as combining characters. */
export const toneMarks = /[\u0300\u0301\u0303\u0309\u0323]/gu;

const onset = "ngh|ng|nh|ch|gh|gi|kh|ph|qu|th|tr|[bcdđghklmnprstvx]";

/** Rhymes that end in a glide, which never carries the tone. */
const glidingRhyme = "a[iouy]|â[uy]|eo|êu|i[au]|[oôơ]i|u[ai]|ư[aiu]|[iy]êu|oa[ioy]|oeo|uây|uôi|uy[au]|ươ[iu]";
const openRhyme = "[aeêioôơuưy]|o[ae]|u[êơy]";
const closedRhyme = "(?:[aăâeêioôơuưy]|[iy]ê|o[aăeo]|u[âêôy]|uyê|ươ)(?:ch|ng|nh|[ckmnpt])";

const syllable = new RegExp(`^(?:${onset})?(?:${openRhyme}|${closedRhyme}|(?<gliding>${glidingRhyme}))$`, "u");

/** Checks that a word is one syllable in Vietnamese spelling, with at most one tone. */
export function isVietnameseSyllable(word: string): boolean {
  const letters = word.toLowerCase().normalize("NFD");
  const match = syllable.exec(letters.replace(toneMarks, "").normalize("NFC"));
  if (!match || (letters.match(toneMarks) ?? []).length > 1) return false;
  return match.groups?.["gliding"] === undefined || !/\p{M}$/u.test(letters);
}
