import { expect, it } from "vitest";
import { nextSeasonForm } from "#functions/seasons/suggested-season.rules.ts";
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
