import { Email, LocalDate } from "#schemas/primitives.ts";
import {
  normaliseTyped,
  phoneExtension,
  phoneSeparator,
  toPhone,
  withoutPhoneLabel,
} from "#schemas/values/typed-text.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";

/** How typed text was read. `readings` are unambiguous spellings of what the user may have meant. */
export type Reading =
  | { readonly kind: "value"; readonly value: string }
  | { readonly kind: "ambiguous"; readonly readings: readonly string[] }
  | { readonly kind: "invalid" };

const invalid: Reading = { kind: "invalid" };

function suggest(readings: readonly (string | undefined)[]): Reading {
  const distinct = [...new Set(readings.filter((reading) => reading !== undefined))];
  return distinct.length === 0 ? invalid : { kind: "ambiguous", readings: distinct };
}

/** Formats a date the way it is typed: `16/10/2022`. */
export const formatDateForInput = (date: LocalDate): string => date.split("-").toReversed().join("/");

/** Other years are taken for typos. 2999 and 9999 are the usual ways to write "no end". */
const toDate = (year: string, month: string, day: string): LocalDate | undefined =>
  /^(?:(?:19|20|21)\d\d|[29]999)$/u.test(year)
    ? LocalDate.safeParse(`${year}-${month.padStart(2, "0")}-${day.padStart(2, "0")}`).data
    : undefined;

const monthNames = "jan feb mar apr may jun jul aug sep oct nov dec".split(" ");

/**
 * Reads a date, day first: `5/3/2022`, `05-03-2022`, `05032022`, `ngày 5 tháng 3 năm 2022`, `5 March 2022` or
 * `2022-03-05`. A weekday, a letter's place name and Excel's `00:00` are ignored. A two-digit year and a month-first
 * date are queried.
 */
export function readDate(text: string): Reading {
  const numeric = normaliseTyped(text)
    .replace(/^(?:thứ \S+|chủ nhật|[a-z]+day),? /u, "")
    .replace(/^\D+, (?=ngày )/u, "")
    .replace(/ 0?0:00(?::00)?$/u, "")
    .replace(/(?<=\d)(?:st|nd|rd|th)(?=,? )/u, "")
    .replace(/^([a-z]{3,9}) (\d{1,2}),? /u, "$2 $1 ")
    .replaceAll(/ng[àa]y|m[ùồ]ng|th[áa]ng|thg|n[ăa]m/gu, " ")
    .replace(/[a-z]{3,9}/u, (name) => String(monthNames.indexOf(name.slice(0, 3)) + 1))
    .trim()
    .replace(/^(\d\d)(\d\d)(\d{4})$/u, "$1/$2/$3");
  const [, first = "", second = "", third = ""] =
    /^(\d{1,4})[ ./,–-]+(\d{1,2})[ ./,–-]+(\d{1,4})\.?$/u.exec(numeric) ?? [];
  const value = first.length === 4 ? toDate(first, second, third) : toDate(third, second, first);
  if (value !== undefined) return { kind: "value", value };
  const year = third.length === 2 ? `20${third}` : third;
  const guess = toDate(year, second, first) ?? toDate(year, first, second);
  return suggest([guess === undefined ? undefined : formatDateForInput(guess)]);
}

const maxEmailInputChars = 1000;

/** A full stop that is not part of the address: after a list number, a title or a whole domain. */
const fullStopPattern = /(?<=^(?:\d+|mrs?|ms|dr|ts|ths)|@\S+\.(?:vn|com(?! ?\. ?vn))) ?\. /gu;

/**
 * Reads an email address, also when it is pasted as `Hoa <Hoa@htx.vn>` or `mailto:hoa@htx.vn`, or has a keyboard's
 * space after a dot. Several addresses, and slips such as `gmail.con`, are queried.
 */
export function readEmail(text: string): Reading {
  if (text.length > maxEmailInputChars) return invalid;
  const addresses = splitAddressText(text);
  const valid = listEmailAddresses(text);
  const [value] = valid;
  // In `nguyen hoa@htx.vn` the first word may belong to the address.
  if (value === undefined || valid.length > 1 || addresses.some((word) => word !== value)) return suggest(valid);
  // It would find somebody who has been erased or has left, and no email reaches it.
  if (isPlaceholderAddress(value)) return invalid;
  const corrected = value
    .replace(/\.(?:con|cmo|comm|vom)$/u, ".com")
    .replace(/@(?:(?:gmial|gamil|gmai|gmal|gmaill|gnail)\.com|gmail\.co)$/u, "@gmail.com");
  return corrected === value ? { kind: "value", value } : suggest([corrected]);
}

/** Lists the distinct addresses in a short text, without the names and punctuation around them. */
export const listEmailAddresses = (text: string): string[] => [
  ...new Set(splitAddressText(text).filter((word) => Email.safeParse(word).success)),
];

function splitAddressText(text: string): string[] {
  return normaliseTyped(text)
    .replaceAll(/mailto:|\?subject=\S*/gu, "")
    .replaceAll(/ ?@ ?/gu, "@")
    .replaceAll(fullStopPattern, " ")
    .replaceAll(/(?<=[a-z\d]) ?\. ?(?=[a-z\d])/gu, ".")
    .replace(/,(?=(?:com|vn)$)/u, ".")
    .replace(/^[^<@]*<([^<>]*)>[.,;]?$/u, "$1")
    .split(/[ ,:;<>()[\]"“”]+/u)
    .map((word) => word.replace(/\.$/u, "").replace(/^'(.*)'$/u, "$1"))
    .filter((word) => word !== "");
}

/**
 * Reads a phone number with any grouping, with `+84` or without the leading zero. The value is `0912345678`, or `+…`
 * for another country. Several numbers are queried.
 */
export function readPhone(text: string): Reading {
  const input = withoutPhoneLabel(text);
  const value = toPhone(input);
  if (value !== undefined) return { kind: "value", value };
  return suggest(input.split(phoneSeparator).map(toPhone));
}

/** Whether a text is a phone number followed by an extension. */
export function hasPhoneExtension(text: string): boolean {
  const input = normaliseTyped(text);
  return phoneExtension.test(input) && readPhone(input.replace(phoneExtension, "")).kind !== "invalid";
}

/** Groups a Vietnamese phone number for display: `0912 345 678`. */
export const formatPhone = (phone: string): string => phone.replace(/^(0\d{3})(\d{3})(\d{3,4})$/u, "$1 $2 $3");
