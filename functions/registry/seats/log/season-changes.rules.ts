import { isAwardCode, shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Language } from "#schemas/primitives.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import type { SeasonField } from "#schemas/registry/seat-event-facts.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { seasonFieldMessages } from "./season-fields.messages.ts";

/** Returns a line for each change that a log entry records. */
export function describeSeasonChanges(facts: SeatEvent["facts"], language: Language): string[] {
  const { labels, provincial, pledge, campaign, empty } = seasonFieldMessages[language];
  const { name, opens, closes, councilMeets, awards, flags, published } = labels;
  const formatAwards = (codes: string) =>
    codes
      .split(" ")
      .map((code) => (isAwardCode(code) ? shortAwardName(code)[language] : code))
      .join(", ");
  const fields: [field: SeasonField, label: string, format: (value: string) => string][] = [
    ["name", name, String],
    ["opens", opens, formatShortDate],
    ["closes", closes, formatShortDate],
    ["councilMeets", councilMeets, formatShortDate],
    ["campaign", campaign, String],
    ["awards", awards, formatAwards],
    ["flags", facts.ownedBy === undefined ? flags : provincial.flags, String],
    ["merits", provincial.merits, String],
    ["published", published, String],
    ["pledge", pledge.label, (value) => (value === "optional" ? pledge.optional : pledge.required)],
  ];
  return fields.flatMap(([field, label, format]) => {
    const values = [facts[`${field}Before`], facts[`${field}After`]].filter((value) => value !== undefined);
    const shown = values.map((value) => (value === "" ? empty : format(value)));
    return shown.length > 0 ? `${label}: ${shown.join(" → ")}` : [];
  });
}
