import type { Language } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { seasonMessages } from "./season.messages.ts";

/** The hidden field that holds the last day, as typed, that a page has questioned. */
export const dayAskedFieldName = "dayAsked";

/** Questions a last day after the following year's end, once. */
export function questionFarDay(
  language: Language,
  { year, closes }: Pick<Season, "closes" | "year">,
  posted: URLSearchParams,
): string | undefined {
  const isAsked = posted.get(dayAskedFieldName) === posted.get("closes");
  return isAsked || closes <= `${year + 1}-12-31`
    ? undefined
    : seasonMessages[language].errors.far(formatShortDate(closes), year);
}
