import { describe, expect, it } from "vitest";
import { forecastLateNominations, type StageHistory } from "#functions/reports/season/forecast.rules.ts";
import { topLateHolders } from "#functions/reports/season/forecast.rules.ts";
import type { WaitingCount } from "#schemas/nominations/stage.ts";
import { simulateHalfYear } from "./half-year.ts";

const pastAnswers = (allianceId: string, inTime: number, late: number): StageHistory => ({
  stage: "province-review",
  allianceId,
  advanced: inTime + late,
  late,
  returned: 0,
  rejected: 0,
  "not-chosen": 0,
});
const waitingAt = (placeId: string, count: number): WaitingCount => ({
  seasonId: "nam-2022",
  awaited: "province-review",
  placeId,
  count,
  since: "2022-04-04",
  due: "2022-04-12",
});

describe("the forecast of late dossiers", () => {
  const past = [pastAnswers("slow", 10, 90), pastAnswers("quick", 200, 0)];

  it("uses each office's history, gives a range and names the main contributors", () => {
    const [day] = forecastLateNominations([waitingAt("slow", 10), waitingAt("quick", 50)], past, "2022-04-05");
    expect(day).toMatchObject({ due: "2022-04-12", count: 60 });
    expect(Math.round(day!.expected)).toBeGreaterThanOrEqual(8);
    expect(day!.expected).toBeLessThan(12);
    expect(day!.low).toBeLessThan(day!.expected);
    expect(day!.high).toBeGreaterThan(day!.expected);
    expect(topLateHolders(day!).map(({ placeId }) => placeId)[0]).toBe("slow");
  });

  it("rises each day while no answer arrives", () => {
    const on = (day: string) => forecastLateNominations([waitingAt("slow", 10)], past, day)[0]!.expected;
    const days = ["2022-04-05", "2022-04-07", "2022-04-12", "2022-04-13"].map(on);
    expect(days).toEqual(days.toSorted((one, two) => one - two));
    expect(days.at(-1)).toBe(10);
  });

  it("keeps the late rate for a vote that waits months for the council's day", () => {
    const history = [{ ...pastAnswers("slow", 50, 50), stage: "council-vote" } as const];
    const waiting = { ...waitingAt("desk", 10), awaited: "council-vote", due: "2022-08-01" } as const;
    expect(forecastLateNominations([waiting], history, "2022-04-05")[0]?.expected).toBeCloseTo(5, 0);
  });

  it("ignores frozen nominations", () => {
    const { due: _due, ...frozen } = waitingAt("slow", 10);
    expect(forecastLateNominations([frozen], past, "2022-04-05")).toEqual([]);
  });
});

/*
 * Backtest on 40 simulations of the first half of 2021, each with its last third hidden. The
 * baseline predicts that nothing is late.
 */
describe("the forecast of the first half of 2021", () => {
  const simulations = Array.from({ length: 40 }, (_, seed) => {
    const { past, today, waiting } = simulateHalfYear(seed + 1);
    const open = waiting.filter(({ due = "" }) => due > today);
    return { open, days: forecastLateNominations(open, past, today) };
  });
  const predictions = simulations.flatMap(({ open, days }) =>
    open.map((one) => {
      const place = days
        .find(({ due }) => due === one.due)!
        .places.find(({ awaited, placeId }) => awaited === one.awaited && placeId === one.placeId)!;
      return { late: Number(one.late), chance: place.expected / place.count };
    }),
  );
  const mean = (numbers: readonly number[]) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;

  it("has at least 40 % less squared error than predicting that nothing is late", () => {
    const forecastError = mean(predictions.map(({ late, chance }) => (late - chance) ** 2));
    const baselineError = mean(predictions.map(({ late }) => late));
    expect(forecastError / baselineError).toBeLessThan(0.6);
  });

  it("contains the true number in its range in over 85 % of cases", () => {
    const held = simulations.flatMap(({ open, days }) =>
      days
        .filter(({ count }) => count >= 10)
        .map(({ due, low, high }) => {
          const late = open.filter((one) => one.due === due && one.late).length;
          return Number(low <= late && late <= high);
        }),
    );
    expect(mean(held)).toBeGreaterThan(0.85);
  });
});
