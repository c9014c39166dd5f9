import { DecisionNumber, type LocalDate } from "../../primitives.ts";
import { routes } from "../../routes/routes.ts";

/** The suffix of every decision number of the Alliance. */
export const decisionCode = "QĐ-LMHTXVN";

/** Pads the digits, and keeps any letter: `05`, `05a`. */
export const padDecisionNumber = (number: DecisionNumber, digits = 2): string =>
  String(number).replace(/^\d+/u, (plain) => plain.padStart(digits, "0"));

/** The form in keys and folder names, which sorts as the numbers do: `000203`, `000203a`, `000204`. */
export const toNumberKey = (number: DecisionNumber): string => padDecisionNumber(number, 6);

/** Reads a number as the system writes it, padded or not. Typed text needs `parseDecisionNumber`. */
export function readDecisionNumber(text = ""): DecisionNumber | undefined {
  const plain = text.replace(/^0+/u, "");
  return DecisionNumber.safeParse(/^\d+$/u.test(plain) ? Number(plain) : plain).data;
}

export const compareDecisionNumbers = (a: DecisionNumber, b: DecisionNumber): number =>
  toNumberKey(a).localeCompare(toNumberKey(b), "en");

type Dated = { readonly number?: DecisionNumber | undefined; readonly date?: LocalDate | undefined };

/** Puts papers without a number first, then the highest number of the latest year. */
export const compareLatestFirst = (a: Dated, b: Dated): number =>
  yearOf(b.date ?? "9999") - yearOf(a.date ?? "9999") || compareDecisionNumbers(b.number ?? 0, a.number ?? 0);

/** Formats a decision number for citation, padded to two digits: `05/QĐ-LMHTXVN`. */
export const formatDecisionNumber = (number: DecisionNumber): string => `${padDecisionNumber(number)}/${decisionCode}`;

/** Returns the year of a date. Decisions are numbered per year. */
export const yearOf = (day: LocalDate): number => Number(day.slice(0, 4));

/**
 * Returns the public verification path for a decision given its cited number, such as `178/QĐ-LMHTXVN`, and its date.
 */
export const verifyPathForCitation = (cited: string, day: LocalDate): string =>
  routes.verifyDecision(readDecisionNumber(cited.split("/")[0]) ?? cited, yearOf(day));

/** The parts of a decision number that could be parsed from user input. */
type ParsedDecisionNumber = { readonly number?: DecisionNumber; readonly year?: number };

const numberPattern = new RegExp(
  [
    String.raw`^(?:(?:quyet dinh|qd|decision) ?)?(?:(?:so|no\.?) ?)?:? ?0*(?<number>\d{1,6}[a-z]??)(?!\d)`,
    String.raw`(?:[/-](?<before>[12]\d{3}))?`,
    String.raw`(?:[/ -]?qd(?:[ -]?(?:lmhtx ?vn|lmhtx|\.\.\.|…))?-?)?`,
    String.raw`(?:(?:[/-]|,? |,)(?:nam |of )?(?<after>[12]\d{3})`,
    String.raw`|,? ?(?:ngay )?\d{1,2}(?:[/.-]\d{1,2}[/.-]| thang \d{1,2} nam )(?<dated>\d{4}))?[.,]?$`,
  ].join(""),
  "u",
);

/**
 * Parses a decision number as people write it, with or without accents: `178`, `203a`, `01/2022`, `Số: 1/QĐ-LMHTXVN`,
 * `01/2022/QĐ-LMHTXVN` or `178/QĐ – LMHTXVN, ngày 08/5/2019`. Input with any other text, such as another body's code,
 * yields no number.
 */
export function parseDecisionNumber(input: string): ParsedDecisionNumber {
  const text = input
    .normalize("NFD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[đð]/gu, "d")
    .replaceAll(/[–—‑]/gu, "-")
    .replaceAll(/\s+/gu, " ")
    .replaceAll(/ ?([/-]) ?/gu, "$1")
    .trim();
  const { number: typed, before, after, dated } = numberPattern.exec(text)?.groups ?? {};
  const number = readDecisionNumber(typed);
  // Without their accents, 203đ and 203ă would pass for the different numbers 203d and 203a.
  const isAccented = typeof number === "string" && !input.normalize("NFC").toLowerCase().includes(number);
  if (number === undefined || isAccented) return {};
  const year = dated ?? after ?? before;
  return { number, ...(year !== undefined && { year: Number(year) }) };
}

export const numberClaimKey = (number: DecisionNumber, year: number): string =>
  `numbers/${year}/${toNumberKey(number)}.json`;

/** Parses a four-digit year; undefined for any other input. */
export const parseYear = (input: string): number | undefined =>
  /^\s*[12]\d{3}\s*$/.test(input) ? Number(input) : undefined;
