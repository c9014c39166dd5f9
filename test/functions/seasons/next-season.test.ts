import { expect, it } from "vitest";
import { chooseNextSeason, nextSeasonForm } from "#functions/seasons/suggested-season.rules.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

it.each([
  ["2024-02-28", "2025-02-28"],
  ["2024-02-29", "2025-02-28"],
  ["2024-03-01", "2025-03-01"],
])("prefills the season after one of %s with %s", (day, next) => {
  const previous = { ...sampleRegistry.seasons[0]!, year: 2024, opens: day, closes: day };
  const campaign = { id: previous.campaignId, name: "Phong trào 2024", from: day, until: day };
  expect(nextSeasonForm(previous, [campaign])).toMatchObject({
    opens: next,
    closes: next,
    campaignFrom: next,
  });
});

it.each([
  { campaign: "has an end of its own", year: 2022, closes: "2022-10-28", until: "2022-11-30", next: "2023-11-30" },
  { campaign: "ends on a leap day", year: 2024, closes: "2024-02-15", until: "2024-02-29", next: "2025-02-28" },
  { campaign: "ended with its season", year: 2022, closes: "2022-10-28", until: "2022-10-28", next: "2023-12-31" },
])("leaves room to move the last day if the campaign $campaign", ({ year, closes, until, next }) => {
  const previous = { ...sampleRegistry.seasons[0]!, year, opens: `${year}-01-10`, closes };
  const campaign = { id: previous.campaignId, name: `Phong trào ${year}`, from: `${year}-01-01`, until };
  expect(nextSeasonForm(previous, [campaign])).toMatchObject({ campaignUntil: next });
});

const aSeason = (kind: Season["kind"], year: number, opens: string, closes = opens): Season => ({
  ...sampleRegistry.seasons[0]!,
  id: `${kind}-${year}`,
  name: `${kind} ${year}`,
  kind,
  year,
  opens,
  closes,
});
const january = aSeason("annual", 2026, "2027-01-08");
const winter = aSeason("annual", 2026, "2026-11-02", "2027-01-31");
const lastJune = aSeason("thematic", 2026, "2026-06-01", "2026-06-30");

it.each<[string, string, Season[], string | undefined]>([
  ["the first season", "2027-01-08", [], undefined],
  ["last year's annual season", "2027-01-08", [aSeason("annual", 2026, "2026-10-01"), lastJune], "annual-2026"],
  ["a thematic season in a winter's intake", "2027-01-08", [winter], "thematic"],
  ["the next winter's season in the autumn", "2027-09-01", [winter], "annual-2026"],
  ["the first annual season", "2027-01-08", [aSeason("ad-hoc", 2027, "2027-01-04")], undefined],
  ["a thematic season after January's annual one", "2027-01-08", [january], "thematic"],
  ["last year's thematic season", "2027-01-08", [january, lastJune], "thematic-2026"],
  ["new dates once that season's have passed", "2027-07-01", [january, lastJune], "thematic"],
  ["no season twice", "2027-01-08", [aSeason("thematic", 2027, "2027-06-01"), january, lastJune], "ad-hoc"],
  ["no next January 91 days ahead", "2027-10-09", [january], "thematic"],
  ["next January 90 days ahead", "2027-10-10", [january], "annual-2026"],
])("proposes %s", (_what, today, newestFirst, proposed) => {
  const { template, kind } = chooseNextSeason(newestFirst, today);
  expect(template?.id ?? kind).toBe(proposed);
});
