import type { LocalDate } from "#schemas/primitives.ts";
import { selectableYears } from "../fairness/period.rules.ts";

export const yearParts = ["H1", "H2", "year"] as const;
type YearPart = (typeof yearParts)[number];

/** The half-year or full year that a results report covers. */
export type ResultsPeriod = { readonly year: number; readonly part: YearPart };

/**
 * Parses the results report's period from a query string, ignoring invalid values. Defaults to the current half-year,
 * or to the full year if only a year is given.
 */
export function parseResultsPeriod(query: URLSearchParams, today: LocalDate): ResultsPeriod {
  const thisYear = Number(today.slice(0, 4));
  const year = selectableYears(thisYear).find((candidate) => String(candidate) === query.get("year"));
  const part = yearParts.find((candidate) => candidate === query.get("part"));
  const currentHalf = Number(today.slice(5, 7)) <= 6 ? "H1" : "H2";
  return { year: year ?? thisYear, part: part ?? (year === undefined ? currentHalf : "year") };
}

export const resultsPeriodQuery = ({ year, part }: ResultsPeriod): string =>
  new URLSearchParams({ year: String(year), part }).toString();

/** Returns the key prefix of a period's stored totals: `2021-H1`, or `2021` for both halves. */
export const periodKeyPrefix = ({ year, part }: ResultsPeriod): string =>
  part === "year" ? String(year) : `${year}-${part}`;

export const firstDayOfPeriod = ({ year, part }: ResultsPeriod): LocalDate =>
  part === "H2" ? `${year}-07-01` : `${year}-01-01`;

export const lastDayOfPeriod = ({ year, part }: ResultsPeriod): LocalDate =>
  part === "H1" ? `${year}-06-30` : `${year}-12-31`;

/** Returns the following period of the same length, for the report's section on upcoming tasks. */
export function nextPeriod({ year, part }: ResultsPeriod): ResultsPeriod {
  switch (part) {
    case "H1":
      return { year, part: "H2" };
    case "H2":
      return { year: year + 1, part: "H1" };
    case "year":
      return { year: year + 1, part };
  }
}

/** Formats a period in Vietnamese as official documents do, such as `6 tháng đầu năm 2021`. */
export const formatPeriodInVietnamese = ({ year, part }: ResultsPeriod): string =>
  ({
    H1: `6 tháng đầu năm ${year}`,
    H2: `6 tháng cuối năm ${year}`,
    year: `năm ${year}`,
  })[part];
