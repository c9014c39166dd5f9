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
    campaignUntil: next,
  });
});
