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

/** People often leave out the `VN` of the national Alliance's code. */
const nationalCodes = [decisionCode, "QĐ-LMHTX"];

/**
 * Parses a paper's number as people write it, with or without accents: `178`, `203a`, `01/2022`, `Số: 1/QĐ-LMHTXVN`,
 * `01/2022/QĐ-LMHTXVN` or `178/QĐ – LMHTXVN, ngày 08/5/2019`. `codes` are those that its issuer prints after the number.
 * Input with any other text, such as another body's code, yields no number.
 */
export function parseDecisionNumber(input: string, codes: readonly string[] = nationalCodes): ParsedDecisionNumber {
  const { number: typed, before, after, dated } = buildNumberPattern(codes).exec(simplify(input))?.groups ?? {};
  const number = readDecisionNumber(typed && withoutSeparators(typed));
  // Without their accents, 203đ and 203ă would pass for the different numbers 203d and 203a.
  const isAccented =
    typeof number === "string" && !withoutSeparators(input.normalize("NFC").toLowerCase()).includes(number);
  if (number === undefined || isAccented) return {};
  const year = dated ?? after ?? before;
  return { number, ...(year !== undefined && { year: Number(year) }) };
}

/** A code is a kind of paper and its issuer, such as `QĐ` and `LMHTX`. The issuer may be left out. */
function buildNumberPattern(codes: readonly string[]): RegExp {
  const endings = codes.map((code) => {
    const [kind, ...issuer] = simplify(code).split(/[^a-z\d]+/u);
    const issuerPattern = issuer.join("").replaceAll(/\B/gu, "[ .-]?");
    return String.raw`${kind}(?:[ -]?(?:${issuerPattern}|\.\.\.|…))?-?`;
  });
  return new RegExp(
    [
      String.raw`^(?:(?:quyet dinh|qd|decision|to trinh) ?)?(?:(?:so|no\.?) ?)?:? ?`,
      String.raw`0*(?<number>(?:\d{1,3}\.\d{3}|\d{1,6})(?:[ .-]?[a-z])??)(?!\d)`,
      String.raw`(?:[/-](?<before>[12]\d{3}))?`,
      String.raw`(?:[/ -]?(?:${endings.join("|")}))?`,
      String.raw`(?:(?:[/-]|,? |,)(?:nam |of )?(?<after>[12]\d{3})`,
      String.raw`|,? ?(?:ngay )?\d{1,2}(?:[/.-]\d{1,2}[/.-]| thang \d{1,2} nam )(?<dated>\d{4}))?[.,]?$`,
    ].join(""),
    "u",
  );
}

const simplify = (text: string): string =>
  text
    .normalize("NFD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll(/[đð]/gu, "d")
    .replaceAll(/[–—‑]/gu, "-")
    .replaceAll(/\s+/gu, " ")
    .replaceAll(/ ?([/-]) ?/gu, "$1")
    .trim();

const withoutSeparators = (text: string): string => text.replaceAll(/[\s.-]/gu, "");

/** Any body's paper as somebody cited it. Without `date`, the year may stand in `number`. */
type CitedPaper = { readonly number: string; readonly date?: LocalDate | undefined };

/**
 * Whether two citations have the same digits and letter, in the same year: 47, 47a and next year's 47 are three papers.
 * A citation without a year fits any. People word the rest as they like, so it is not compared.
 */
export function hasSameNumber(a: CitedPaper, b: CitedPaper): boolean {
  const [first, second] = [readCitedNumber(a), readCitedNumber(b)];
  const isSameYear = first.year === undefined || second.year === undefined || first.year === second.year;
  return first.number === second.number && isSameYear;
}

function readCitedNumber({ number: cited, date }: CitedPaper) {
  const text = cited.normalize("NFC").toLowerCase();
  const [number = text] = /[1-9]\d*(?:\.\d{3}(?!\d))?(?:[ .-]?\p{L}(?!\.?\p{L}))?/u.exec(text) ?? [];
  const [, citedYear] = /\d(?:[/.-]| năm )((?:19|20)\d\d)(?!\d)/u.exec(text) ?? [];
  return { number: withoutSeparators(number), year: date?.slice(0, 4) ?? citedYear };
}

export const numberClaimKey = (number: DecisionNumber, year: number): string =>
  `numbers/${year}/${toNumberKey(number)}.json`;

/** Parses a four-digit year; undefined for any other input. */
export const parseYear = (input: string): number | undefined =>
  /^\s*[12]\d{3}\s*$/.test(input) ? Number(input) : undefined;
