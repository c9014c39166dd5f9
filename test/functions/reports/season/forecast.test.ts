import { describe, expect, it } from "vitest";
import { forecast, type Past } from "../../../../functions/reports/season/forecast.rules.ts";
import { heldMost } from "../../../../functions/reports/season/season.rules.ts";
import type { Waiting } from "../../../../schemas/stage.ts";
import { halfYear } from "./half-year.ts";

const dealt = (allianceId: string, inTime: number, late: number): Past => ({
  stage: "province-review",
  allianceId,
  advanced: inTime + late,
  late,
  returned: 0,
  rejected: 0,
  "not-chosen": 0,
});
const waits = (placeId: string, count: number): Waiting => ({
  seasonId: "nam-2022",
  awaited: "province-review",
  placeId,
  count,
  since: "2022-04-04",
  due: "2022-04-12",
});

describe("what will be late", () => {
  const past = [dealt("slow", 10, 90), dealt("quick", 200, 0)];

  it("is told by how each place answered before, with a range, and names where most of it lies", () => {
    const [day] = forecast([waits("slow", 10), waits("quick", 50)], past, "2022-04-05");
    expect(day).toMatchObject({ due: "2022-04-12", count: 60 });
    expect(Math.round(day!.expected)).toBeGreaterThanOrEqual(8);
    expect(day!.expected).toBeLessThan(12);
    expect(day!.least).toBeLessThan(day!.expected);
    expect(day!.most).toBeGreaterThan(day!.expected);
    expect(heldMost(day!).map(({ placeId }) => placeId)[0]).toBe("slow");
  });

  it("grows from day to day while nobody answers", () => {
    const on = (day: string) => forecast([waits("slow", 10)], past, day)[0]!.expected;
    const days = ["2022-04-05", "2022-04-07", "2022-04-12", "2022-04-13"].map(on);
    expect(days).toEqual(days.toSorted((one, two) => one - two));
    expect(days.at(-1)).toBe(10);
  });

  it("never counts what is frozen", () => {
    const { due: _due, ...frozen } = waits("slow", 10);
    expect(forecast([frozen], past, "2022-04-05")).toEqual([]);
  });
});

/*
 * The first half of 2021 with its last third hidden, forty times with other habits of the people in it. "Everything
 * in time" misses every late one.
 */
describe("the forecast of the first half of 2021", () => {
  const tries = Array.from({ length: 40 }, (_, seed) => {
    const { past, today, waiting } = halfYear(seed + 1);
    const open = waiting.filter(({ due = "" }) => due > today);
    return { open, days: forecast(open, past, today) };
  });
  const each = tries.flatMap(({ open, days }) =>
    open.map((one) => {
      const place = days
        .find(({ due }) => due === one.due)!
        .places.find(({ awaited, placeId }) => awaited === one.awaited && placeId === one.placeId)!;
      return { late: Number(one.late), chance: place.expected / place.count };
    }),
  );
  const mean = (numbers: readonly number[]) =>
    numbers.reduce((sum, one) => sum + one, 0) / numbers.length;

  it("errs by two fifths less than “everything in time”", () => {
    const told = mean(each.map(({ late, chance }) => (late - chance) ** 2));
    const allInTime = mean(each.map(({ late }) => late));
    expect(told / allInTime).toBeLessThan(0.6);
  });

  it("has the true number in its range in nine of ten cases", () => {
    const held = tries.flatMap(({ open, days }) =>
      days
        .filter(({ count }) => count >= 10)
        .map(({ due, least, most }) => {
          const late = open.filter((one) => one.due === due && one.late).length;
          return Number(least <= late && late <= most);
        }),
    );
    expect(mean(held)).toBeGreaterThan(0.85);
  });
});
