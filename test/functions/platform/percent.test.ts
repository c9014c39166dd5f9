import { expect, it } from "vitest";
import { roundPercent } from "#functions/platform/pure/percent.ts";

it.each([
  [2, 3, 1, 66.7],
  [1, 3, 1, 33.3],
  [1, 200, 0, 1],
  [3, 3, 1, 100],
  [1004, 1000, 0, 100],
  [996, 1000, 0, 99],
  [1999, 2000, 1, 99.9],
])("shows %i of %i with %i decimals as %d", (count, of, decimals, percent) => {
  expect(roundPercent(count, of, decimals)).toBe(percent);
});
