import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { progressMessages } from "./progress.messages.ts";
import type { Step } from "./step.rules.ts";

/** Links the report of each year. A report counts awards by the day of signing, not by the year that they reward. */
export function buildReportSteps(signingYears: readonly number[], today: LocalDate, language: Language): Step[] {
  const { report } = progressMessages[language];
  return [...new Set(signingYears)]
    .toSorted((a, b) => a - b)
    .map((year) => ({
      title: report.title(year),
      hint: report.hint,
      // A year has no report before it begins.
      href: year <= yearOf(today) ? `${routes.resultsReport()}?year=${year}` : undefined,
    }));
}

/** Lists the years from a season's first day until today, but at most until the year after its last day. */
export function estimateSigningYears({ opens, closes }: Pick<Season, "closes" | "opens">, today: LocalDate): number[] {
  const first = yearOf(opens);
  const last = Math.min(yearOf(today), yearOf(closes) + 1);
  return Array.from({ length: Math.max(1, last - first + 1) }, (_, offset) => first + offset);
}
