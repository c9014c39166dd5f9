import type { Language } from "#schemas/primitives.ts";
import { seasonMessages } from "./season.messages.ts";

/** The hidden field that holds the year and the name that a page has questioned. */
export const yearAskedFieldName = "yearAsked";

export const formatYearAsked = (input: URLSearchParams): string =>
  `${input.get("year") ?? ""} ${input.get("name") ?? ""}`;

/** Questions a name whose year is one off the season's, once. */
export function questionNamedYear(
  language: Language,
  { name = "", year }: { readonly name?: string | undefined; readonly year?: number | undefined },
  posted: URLSearchParams,
): string | undefined {
  const isAsked = posted.get(yearAskedFieldName) === formatYearAsked(posted);
  const namedYears = (name.match(/\d+/gu) ?? []).map(Number);
  if (isAsked || year === undefined || namedYears.includes(year)) return undefined;

  const neighbour = namedYears.find((named) => Math.abs(named - year) === 1);
  return neighbour === undefined ? undefined : seasonMessages[language].errors.otherYear(neighbour, year);
}
