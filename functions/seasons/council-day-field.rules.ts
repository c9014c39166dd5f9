import { field } from "#functions/platform/forms/field.rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import { isAllowedCouncilDay, latestCouncilDay } from "#schemas/rules/council-day.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { seasonMessages } from "./season.messages.ts";

export function councilDayField(language: Language) {
  const { councilMeets: label, councilMeetsHint: hint } = seasonMessages[language];
  return field.optional(field.date({ label, hint }));
}

type SeasonDays = Readonly<Partial<Record<"closes" | "councilMeets" | "opens", LocalDate | undefined>>>;

/** Returns the error of a day outside its range. There is no range until the season's own days are valid. */
export function checkCouncilDay(language: Language, { opens, closes, councilMeets }: SeasonDays): string | undefined {
  const hasRange = opens !== undefined && closes !== undefined && opens <= closes;
  if (councilMeets === undefined || !hasRange || isAllowedCouncilDay(councilMeets, { opens, closes })) return undefined;

  const { errors } = seasonMessages[language];
  return errors.councilMeets(formatShortDate(opens), formatShortDate(latestCouncilDay(closes)));
}
