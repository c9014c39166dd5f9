import { isAwardCode, type AwardCode } from "#schemas/catalogue/awards.ts";
import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";

/** The scope of a fairness report: an inclusive range of years, and one award or all. */
export type FairnessPeriod = {
  readonly from: number;
  readonly to: number;
  readonly award?: AwardCode;
  /** The requested range exceeded the maximum and was shortened. */
  readonly shortened: boolean;
};

const { firstYear, maxPeriodYears, defaultPeriodYears } = fairnessRules;

/** Returns the selectable report years, latest first. */
export const selectableYears = (thisYear: number): number[] =>
  Array.from({ length: Math.max(1, thisYear - firstYear + 1) }, (_, offset) => thisYear - offset);

/** Returns the years of a period, earliest first. */
export const yearsInPeriod = ({ from, to }: Pick<FairnessPeriod, "from" | "to">): number[] =>
  Array.from({ length: to - from + 1 }, (_, offset) => from + offset);

/**
 * Parses the fairness report's period from a query string. Invalid years get defaults, a reversed range is swapped, and
 * an overlong one keeps its latest years. The default award is the Alliance's flag.
 */
export function parseFairnessPeriod(query: URLSearchParams, thisYear: number): FairnessPeriod {
  const years = selectableYears(thisYear);
  const yearParam = (name: string) => years.find((year) => String(year) === query.get(name));
  const to = yearParam("to") ?? thisYear;
  const from = yearParam("from") ?? Math.max(years.at(-1) ?? to, to - defaultPeriodYears + 1);
  const [first, last] = from <= to ? [from, to] : [to, from];
  const earliest = Math.max(first, last - maxPeriodYears + 1);
  const award = parseAward(query.get("award"));
  return {
    from: earliest,
    to: last,
    shortened: earliest !== first,
    ...(award !== undefined && { award }),
  };
}

export const fairnessPeriodQuery = ({ from, to, award }: FairnessPeriod): string =>
  new URLSearchParams({ from: String(from), to: String(to), award: award ?? "all" }).toString();

function parseAward(text: string | null): AwardCode | undefined {
  if (text === "all") return undefined;
  return text !== null && isAwardCode(text) ? text : defaultAward;
}

/** The award that, according to the sources, rotates by turns. */
const defaultAward: AwardCode = "FLAG_VCA";
