import { expect, it } from "vitest";
import { suggestClosingDay } from "#functions/votes/session/open/session-form.rules.ts";
import { capForCouncil, clusterVoteDue } from "#schemas/rules/intake.rules.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";

/** A dossier must reach the desk by Monday 17 October. */
const season = { id: "nam-2022", closes: "2022-10-07", councilMeets: "2022-11-01", daysPublished: 10 };
const morningOf = (day: string) => `${day}T03:00:00.000Z`;

it.each([
  ["one working day before the last day to reach the desk", {}, "2022-10-03", "2022-10-14"],
  ["two working days before a meeting without a notice", { daysPublished: undefined }, "2022-10-03", "2022-10-28"],
  ["early if three working days follow intake", { closes: "2022-10-11" }, "2022-10-03", "2022-10-14"],
  ["as usual if two follow intake", { closes: "2022-10-12" }, "2022-10-03", "2022-11-09"],
  ["early if three follow the dossier's arrival", {}, "2022-10-11", "2022-10-14"],
  ["as usual if two follow its arrival", {}, "2022-10-12", "2022-11-09"],
  ["as usual if that is in time", { councilMeets: "2022-12-20" }, "2022-10-03", "2022-11-04"],
  ["as usual without a council's day", { councilMeets: undefined }, "2022-10-03", "2022-11-04"],
])("is due %s", (_when, changes, arrival, day) => {
  expect(clusterVoteDue({ ...season, ...changes }, morningOf(arrival))).toBe(endOfDay(day));
});

it.each([
  ["2022-10-11", "2022-10-14"],
  ["2022-10-12", "2022-11-04"],
])("gives a dossier that already waits on %s until %s", (today, day) => {
  expect(capForCouncil(season, endOfDay("2022-11-04"), morningOf(today))).toBe(endOfDay(day));
});

it.each([
  ["in the deadline's last minute", "2022-10-14T16:59:00.000Z", "2022-10-17"],
  ["on the last day's morning", morningOf("2022-10-17"), "2022-10-17"],
  ["too late to close at 17:00", "2022-10-17T09:55:00.000Z", "2022-10-24"],
])("proposes a closing for a vote that opens %s", (_when, now, day) => {
  const dossier = aNominationInStage(morningOf("2022-10-03"), ["cluster-vote", "appraisal", "council-vote"]);
  expect(suggestClosingDay(season, [dossier], now)).toBe(day);
});
