import { expect, it } from "vitest";
import { createAxis, placeMilestones } from "#functions/reports/season/calendar.rules.ts";
import type { SeasonTally } from "#functions/reports/season/season.rules.ts";

function listLabels(days: Partial<SeasonTally>): string[] {
  const season = { opens: "2021-01-01", closes: "2021-03-01", ...days } as SeasonTally;
  return placeMilestones(season, createAxis([season], "2021-06-01")).labelled.map(({ kind }) => kind);
}

it("labels days that are far enough apart", () => {
  expect(listLabels({ due: "2021-05-20" })).toEqual(["due", "closes"]);
});

it.each(["2021-01-10", "2021-02-10", "2021-03-01"])("prints only the last day inside the intake, not %s", (due) => {
  expect(listLabels({ due })).toEqual(["closes"]);
});

it("drops a label that would leave the axis", () => {
  expect(listLabels({ closes: "2021-01-05" })).toEqual([]);
});
