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

/** Lists the numbers in a text that was stored as typed, as `readPhone` spells them and without an extension. */
export function listPhones(text: string): string[] {
  const input = withoutPhoneLabel(text);
  const whole = toPhone(input) ?? toPhone(input.replace(phoneExtension, "").trim());
  return whole === undefined ? input.split(phoneSeparator).flatMap((part) => toPhone(part) ?? []) : [whole];
}

/** "(máy lẻ 102)", "ext. 102" or "(102)" at the end of a text. */
export const phoneExtension =
  /\(?(?:(?:số )?(?:m[aá]y l[eẻ]|n[oộ]i b[oộ]|nh[aá]nh|lẻ)|ml|ext(?:ension)?|[x#(])[:. ]*\d{1,5}\)?$/u;
