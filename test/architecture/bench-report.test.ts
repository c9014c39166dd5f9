import { expect, it } from "vitest";
import { highestOf, isMissedCount, type Figure } from "#test/bench/support/figure.ts";
import { formatReport } from "#test/bench/table.ts";

const requests = (subject: string, value: number): Figure => ({
  subject,
  figure: "requests",
  value,
  unit: "count",
  aim: 12,
});
const slowStart: Figure = { subject: "host", figure: "start", value: 9, unit: "s", aim: 8 };

it("prints headlines and misses, and no other figure", () => {
  const pages = [requests("/desk", 9), requests("/submissions", 438)];
  const report = formatReport([highestOf(pages, "requests", "every page"), ...pages, slowStart]);
  expect(report).toMatch(/every page +requests, at most \(\/submissions\) +438/u);
  expect(report).toMatch(/^\/submissions +requests +438 +count +≤ 12 +no$/mu);
  expect(report).toContain("Missed targets: 2. Counts among them, which fail the run: 1.");
  expect(report).not.toContain("/desk");
});

it("fails only for a count above its limit", () => {
  const figures = [requests("/desk", 12), requests("/desk", 13), slowStart];
  expect(figures.map(isMissedCount)).toEqual([false, true, false]);
});
