import { expect, it, onTestFinished } from "vitest";
import { planTimeouts } from "#functions/nominations/stages/timeouts.rules.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { setEnteredDeadlines } from "#schemas/values/allowed-days.ts";
import { addDays, addSeconds, endOfDay, startOfDay } from "#schemas/values/dates.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";

const day = 86_400;
const submittedAt = endOfDay("2022-05-09");
const openings = Array.from({ length: 7 }, (_, index) => startOfDay(addDays("2022-05-10", index)));

const planLast = (route: StageName[], season = {}) =>
  planTimeouts(route, { closes: "2022-06-30", ...season }, submittedAt).at(-1)!.secondsToAnswer;

it("outlasts every deadline that the office may enter, by at most five days, on whichever day the stage opens", () => {
  for (let workingDays = 2; workingDays <= 60; workingDays += 1) {
    onTestFinished(setEnteredDeadlines([{ wait: "appraisal", workingDays, from: "2022-01-01" }]));

    for (const openedAt of openings) {
      const spareMs =
        Date.parse(addSeconds(openedAt, planLast(["appraisal"]))) - Date.parse(dueOfWait("appraisal", openedAt));
      expect(spareMs).toBeGreaterThanOrEqual(0);
      expect(spareMs).toBeLessThanOrEqual(5 * day * 1000);
    }
  }
});

it.each([
  ["cluster-vote", {}, "2022-07-28"],
  ["cluster-vote", { allianceId: "lm-gia-lai" }, "2022-08-11"],
  ["dispatch", { allianceId: "lm-gia-lai" }, "2022-07-28"],
  ["council-vote", { councilMeets: "2022-08-01" }, "2022-08-08"],
] as const)("lets %s in the season %o wait until %s", (stage, season, lastDay) => {
  expect(addSeconds(submittedAt, planLast([stage], season))).toBe(endOfDay(lastDay));
});

it("lets the council wait for a long objection period", () => {
  expect(planLast(["council-vote"], { daysPublished: 30 })).toBe(52 * day);
});

it("adds the drafting only where the desk drafts", () => {
  expect(planLast(["council-vote", "decision"])).toBe(17 * day);
  expect(planLast(["appraisal", "decision"])).toBe(31 * day);
});

it("plans at most a year", () => {
  expect(planLast(["dispatch"], { closes: "2032-06-30" })).toBe(365 * day);
});
