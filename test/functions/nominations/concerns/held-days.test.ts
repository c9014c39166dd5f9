import { expect, it } from "vitest";
import { resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { stageSumDelta } from "#schemas/rules/result-sums.rules.ts";
import { dueAfterWorkingDays, workingDaysBetween } from "#schemas/values/working-days.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";

const openedAt = "2022-10-10T03:00:00.000Z";
const day = (number: number) => `${dueAfterWorkingDays(openedAt, number).slice(0, 10)}T03:00:00.000Z`;
const due = dueAfterWorkingDays(openedAt, 20);
const open = {
  after: aNominationInStage(openedAt, ["appraisal"], { due }),
  stage: { kind: "review", stage: "appraisal", holder: { role: "desk" }, openedAt, due, escalations: 0 },
};

const blocks = {
  freeze: { start: (at: string) => ({ frozen: { at } }), end: { frozen: undefined } },
  objection: { start: (at: string) => ({ objected: at }), end: { objected: undefined } },
  refusal: { start: (at: string) => ({ refusal: { at } }), end: { refusal: undefined } },
  duplicate: {
    start: (at: string, wait?: object) => ({ noted: [{ kind: "duplicate" }], wait: { ...wait, duplicateSince: at } }),
    end: { noted: [] },
  },
};
type Span = [keyof typeof blocks, number, number];

function play(spans: Span[], lastDay: number) {
  let { after, stage } = open;
  for (let today = 0; today <= lastDay; today += 1) {
    for (const [kind, from, until] of spans) {
      if (from === today) after = { ...after, ...blocks[kind].start(day(today), after.wait) };
      if (until === today) after = resumeAfterHold(after, { ...after, ...blocks[kind].end }, stage, day(today));
      stage = { ...stage, due: after.due };
    }
  }
  const answered = { ...stage, answer: { outcome: "advanced" }, answeredAt: day(lastDay) };
  return { due: stage.due, report: stageSumDelta(after, answered) };
}

it.each(["freeze", "objection", "refusal", "duplicate"] as const)("gives back four weeks of a %s", (kind) => {
  expect(play([[kind, 1, 21]], 30)).toMatchObject({
    due: dueAfterWorkingDays(openedAt, 40),
    report: { days: 10, late: 0 },
  });
});

it("gives each held day back once, however two blocks overlap", () => {
  const days = [1, 2, 3, 4, 5];
  const spans = days.flatMap((from) => days.filter((until) => until > from).map((until) => [from, until] as const));
  for (const first of spans) {
    for (const second of spans) {
      const held = days.filter((one) => [first, second].some(([from, until]) => from < one && one <= until)).length;
      const played = play(
        [
          ["freeze", ...first],
          ["duplicate", ...second],
        ],
        6,
      );
      const found = [workingDaysBetween(due, played.due), played.report?.days];
      expect(found, `${first.join()} and ${second.join()}`).toEqual([held, 6 - held]);
    }
  }
});

it("does not count a hold that still lasts when the holder answers", () => {
  expect(play([["freeze", 2, 99]], 30).report).toMatchObject({ days: 2, late: 0 });
});

it("leaves five working days to a holder who had fewer", () => {
  expect(play([["freeze", 19, 21]], 21).due).toBe(dueAfterWorkingDays(openedAt, 26));
});
