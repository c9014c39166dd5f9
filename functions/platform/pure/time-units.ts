import { normaliseForSearch } from "#schemas/values/normalise-text.ts";

const timeUnits = ["minute", "hour", "day", "week", "month", "quarter", "year"] as const;
export type TimeUnit = (typeof timeUnits)[number];

/** Without accents, because many people type none. */
const spellings: Readonly<Record<TimeUnit, RegExp>> = {
  minute: /^(?:phut|minutes?)$/u,
  hour: /^(?:gio|tieng|h|hours?)$/u,
  day: /^(?:ngay|hom|ng?|nlv|d|days?)$/u,
  week: /^(?:tuan|weeks?)$/u,
  month: /^(?:thang|months?)$/u,
  quarter: /^(?:quy|quarters?)$/u,
  year: /^(?:nam|years?)$/u,
};

const findTimeUnit = (word: string): TimeUnit | undefined => timeUnits.find((unit) => spellings[unit].test(word));

/** Finds the time that a rate is for, as in `triệu đồng/người/tháng` or `triệu mỗi năm`. */
export function findRatePeriod(text: string): TimeUnit | undefined {
  // Shorter words are ambiguous here: `/ng` is per person.
  const divisors = normaliseForSearch(text).matchAll(/(?:\/ ?|\b(?:mot|moi|per) )([a-z]{3,})/gu);
  return [...divisors].map(([, word = ""]) => findTimeUnit(word)).find((unit) => unit !== undefined);
}

/** Whether the text after a number leaves it a number of working days. An unknown unit, as in `2w`, does not. */
export function meansWorkingDays(suffix: string): boolean {
  const text = normaliseForSearch(suffix);
  const firstWord = /[a-z]+/u.exec(text.replace(/working|business|work/u, ""))?.[0];
  if (firstWord === undefined) return true;

  const countsDaysOff = /\b(?:lich|ke ca|calendar)\b/u.test(text);
  return findTimeUnit(firstWord) === "day" && !countsDaysOff && findRatePeriod(text) === undefined;
}
