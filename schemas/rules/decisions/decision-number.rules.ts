import type { LocalDate } from "../../primitives.ts";
import { routes } from "../../routes/routes.ts";

/** The suffix of every decision number of the Alliance. */
export const decisionCode = "QĐ-LMHTXVN";

/** Formats a decision number for citation, padded to two digits: `05/QĐ-LMHTXVN`. */
export const formatDecisionNumber = (number: number): string => `${String(number).padStart(2, "0")}/${decisionCode}`;

/** Returns the year of a date. Decisions are numbered per year. */
export const yearOf = (day: LocalDate): number => Number(day.slice(0, 4));

/**
 * Returns the public verification path for a decision given its cited number, such as
 * `178/QĐ-LMHTXVN`, and its date.
 */
export const verifyPathForCitation = (cited: string, day: LocalDate): string =>
  routes.verifyDecision(Number.parseInt(cited, 10), yearOf(day));

/** The parts of a decision number that could be parsed from user input. */
type ParsedDecisionNumber = { readonly number?: number; readonly year?: number };

const numberPattern = new RegExp(
  [
    String.raw`^(?:(?:quyet dinh|qd|decision) ?)?(?:(?:so|no\.?) ?)?:? ?0*(?<number>\d{1,6})(?!\d)`,
    String.raw`(?:[/-](?<before>[12]\d{3}))?`,
    String.raw`(?:[/ -]?qd(?:[ -]?(?:lmhtx ?vn|lmhtx|\.\.\.|…))?-?)?`,
    String.raw`(?:(?:[/-]|,? |,)(?:nam |of )?(?<after>[12]\d{3})`,
    String.raw`|,? ?(?:ngay )?\d{1,2}(?:[/.-]\d{1,2}[/.-]| thang \d{1,2} nam )(?<dated>\d{4}))?[.,]?$`,
  ].join(""),
  "u",
);

/**
 * Parses a decision number as people write it, with or without accents: `178`, `01/2022`,
 * `Số: 1/QĐ-LMHTXVN`, `01/2022/QĐ-LMHTXVN` or `178/QĐ – LMHTXVN, ngày 08/5/2019`. Input with any
 * other text, such as another body's code, yields no number.
 */
export const parseDecisionNumber = (input: string): ParsedDecisionNumber => {
  const text = input
    .normalize("NFD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[đð]/gu, "d")
    .replaceAll(/[–—‑]/gu, "-")
    .replaceAll(/\s+/gu, " ")
    .replaceAll(/ ?([/-]) ?/gu, "$1")
    .trim();
  const { number = "0", before, after, dated } = numberPattern.exec(text)?.groups ?? {};
  if (Number(number) === 0) return {};
  const year = dated ?? after ?? before;
  return { number: Number(number), ...(year !== undefined && { year: Number(year) }) };
};

export const numberClaimKey = (number: number, year: number): string =>
  `numbers/${year}/${String(number).padStart(6, "0")}.json`;

/** Parses a four-digit year; undefined for any other input. */
export const parseYear = (input: string): number | undefined =>
  /^\s*[12]\d{3}\s*$/.test(input) ? Number(input) : undefined;
