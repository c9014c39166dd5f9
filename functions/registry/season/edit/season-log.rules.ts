import { isAwardCode, shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { provinceSeasonMessages } from "../province-season.messages.ts";
import { seasonMessages } from "../season.messages.ts";
import { toEditInput } from "./edit-season.rules.ts";

type Facts = Readonly<Record<string, string>>;

/** Returns `flagsBefore`, `flagsAfter` and so on, for each field of the form that an edit changed. */
export function seasonChangeFacts(before: Season, after: Season, campaigns: readonly Campaign[]): Facts {
  const read = (season: Season, field: string): string =>
    field === "campaign"
      ? (campaigns.find(({ id }) => id === season.campaignId)?.name ?? "")
      : [toEditInput(season)[field] ?? ""].flat().join(" ");
  return Object.fromEntries(
    Object.keys(toEditInput(after))
      .filter((field) => read(before, field) !== read(after, field))
      .flatMap((field) => [
        [`${field}Before`, read(before, field)],
        [`${field}After`, read(after, field)],
      ]),
  );
}

/** Returns a line for each change that a log entry records. */
export function describeSeasonChanges(facts: Facts, language: Language): string[] {
  const { name, opens, closes, awards, flags, published, pledge, logged } = seasonMessages[language];
  const provincial = provinceSeasonMessages[language];
  const formatAwards = (codes: string) =>
    codes
      .split(" ")
      .map((code) => (isAwardCode(code) ? shortAwardName(code)[language] : code))
      .join(", ");
  const fields: [field: string, label: string, format: (value: string) => string][] = [
    ["name", name, String],
    ["opens", opens, formatShortDate],
    ["closes", closes, formatShortDate],
    ["campaign", logged.campaign, String],
    ["awards", awards, formatAwards],
    ["flags", facts["ownedBy"] === undefined ? flags : provincial.flags, String],
    ["merits", provincial.merits, String],
    ["published", published, String],
    ["pledge", pledge.label, (value) => (value === "optional" ? pledge.optional : pledge.required)],
  ];
  return fields.flatMap(([field, label, format]) => {
    const values = [facts[`${field}Before`], facts[`${field}After`]].filter((value) => value !== undefined);
    const shown = values.map((value) => (value === "" ? logged.empty : format(value)));
    return shown.length > 0 ? `${label}: ${shown.join(" → ")}` : [];
  });
}
