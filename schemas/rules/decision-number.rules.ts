import type { LocalDate } from "../primitives.ts";

/** The suffix of every decision number of the Alliance. */
export const decisionCode = "QĐ-LMHTXVN";

/** Formats a decision number for citation, padded to two digits: `05/QĐ-LMHTXVN`. */
export const formatDecisionNumber = (number: number): string =>
  `${String(number).padStart(2, "0")}/${decisionCode}`;

/** Returns the path of a decision's public verification page. */
export const verifyPath = (number: number, year: number): string => `/verify/${number}/${year}`;

/** Returns the year of a date. Decisions are numbered per year. */
export const yearOf = (day: LocalDate): number => Number(day.slice(0, 4));

/**
 * Returns the public verification path for a decision given its cited number, such as
 * `178/QĐ-LMHTXVN`, and its date.
 */
export const verifyPathForCitation = (cited: string, day: LocalDate): string =>
  verifyPath(Number.parseInt(cited, 10), yearOf(day));

/** The parts of a decision number that could be parsed from user input. */
type ParsedDecisionNumber = { readonly number?: number; readonly year?: number };

const numberAtStart = /^(?:số\s*:?\s*)?0*(\d{1,6})(?:\s*\/\s*(?:qđ|qd)\s*[-–—]\s*lmhtxvn)?\s*,?/iu;
const dateAfter =
  /^\s*(?:ngày\s*)?(?:\d{1,2}\s*\/\s*\d{1,2}\s*\/\s*(\d{4})|\d{1,2} tháng \d{1,2} năm (\d{4}))?\.?$/iu;

/**
 * Parses `178`, `Số: 05/QĐ-LMHTXVN` or `178/QĐ – LMHTXVN, ngày 08/5/2019`, which also gives the
 * year. Input with any other text yields no number.
 */
export const parseDecisionNumber = (input: string): ParsedDecisionNumber => {
  const text = input.normalize("NFC").trim();
  const match = numberAtStart.exec(text);
  const date = match && dateAfter.exec(text.slice(match[0].length));
  const number = Number(match?.[1] ?? 0);
  if (!date || number === 0) return {};
  const year = date[1] ?? date[2];
  return year === undefined ? { number } : { number, year: Number(year) };
};

/** Parses a four-digit year; undefined for any other input. */
export const parseYear = (input: string): number | undefined =>
  /^\s*[12]\d{3}\s*$/.test(input) ? Number(input) : undefined;
