import { Line } from "../primitives.ts";

/** NFKC turns the full-width digits and signs of some phone keyboards into ASCII. */
export const normaliseTyped = (text: string): string => Line.parse(text).normalize("NFKC").toLowerCase();

export function toPhone(text: string): string | undefined {
  const digits = text.replaceAll(/[ .()–-]/gu, "").replace(/^00/u, "+");
  const national = /^(?:\+?840?|0)?([35789]\d{8}|2\d{9})$/u.exec(digits)?.[1];
  if (national !== undefined) return `0${national}`;
  return /^(?:\+(?!84)[1-9]\d{7,14}|1[89]00\d{4,6})$/u.test(digits) ? digits : undefined;
}

export const phoneSeparator = /[,;/]| - | hoặc | or /u;

export const withoutPhoneLabel = (text: string): string =>
  normaliseTyped(text).replace(/^(?:tel|s?đt|dđ|di động|(?:số )?điện thoại)[:. ]*/u, "");

/** No number is typed in more groups of digits. */
const maxDigitGroups = 8;

/**
 * Lists the numbers in a text that was stored as typed, as `readPhone` spells them. Labels, names and extensions may
 * stand between them, or only a space.
 */
export function listPhones(text: string): string[] {
  const runs = normaliseTyped(text).split(/[^\d+ .()–-]/u);
  return [...new Set(runs.flatMap((run) => joinDigitGroups(run.match(/\+?\d+/gu) ?? [])))];
}

/** Joins groups of digits into numbers, from the left, until the rest is none. */
function joinDigitGroups(groups: readonly string[]): string[] {
  for (let count = Math.min(groups.length, maxDigitGroups); count > 0; count -= 1) {
    const phone = toPhone(groups.slice(0, count).join(""));
    if (phone !== undefined) return [phone, ...joinDigitGroups(groups.slice(count))];
  }
  return [];
}

/** "(máy lẻ 102)", "ext. 102" or "(102)" at the end of a text. */
export const phoneExtension =
  /\(?(?:(?:số )?(?:m[aá]y l[eẻ]|n[oộ]i b[oộ]|nh[aá]nh|lẻ)|ml|ext(?:ension)?|[x#(])[:. ]*\d{1,5}\)?$/u;
