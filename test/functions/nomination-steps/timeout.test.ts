import { expect, it } from "vitest";
import { decideTimeout } from "#functions/nomination-steps/timeout.rules.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";

const due = "2022-03-08T16:59:59.000Z";
const holder = { role: "reviewer", organisationId: "alliance" } as const;
const nomination = aNominationInStage("2022-03-01T02:00:00.000Z", ["province-review"], { due, holder });
const lapsesAt = nominationDeadline(nomination, due)!.lapsesAt!;
const escalated = {
  nomination,
  stage: { due, escalations: 1 },
  turn: { waitsFor: "review", deadline: { due } } as const,
  listedIn: undefined,
};
const missed = { ...escalated, stage: { due, escalations: 0 } };

it("records a missed deadline, and waits for the last day", () => {
  expect(decideTimeout(missed, due)).toEqual({ act: "escalate", until: lapsesAt, due });
});

it("gives the holder a day if the last one passed during an outage", () => {
  expect(decideTimeout(missed, lapsesAt)).toEqual({ act: "escalate", until: dueAfterWorkingDays(lapsesAt, 1), due });
});

it("records a missed deadline only once", () => {
  expect(decideTimeout(escalated, due)).toEqual({ act: "wait", until: lapsesAt });
});

it("lets the stage lapse at the end of its last day", () => {
  expect(decideTimeout(escalated, lapsesAt)).toEqual({ act: "lapse" });
});

it.each([
  ["its decision cannot be signed", { turn: { waitsFor: "other-awardee", deadline: undefined } }, 5],
  ["its body is voting", { turn: { waitsFor: "ballots", deadline: { due } } }, 5],
  ["its decision is approved", { listedIn: { approval: { at: due } } }, 5],
  ["its submission waits for a file check", { nomination: { ...nomination, press: { at: due } } }, 1],
])("lets no stage lapse while %s", (_, facts, workingDays) => {
  expect(decideTimeout({ ...escalated, ...facts } as typeof escalated, lapsesAt)).toEqual({
    act: "wait",
    until: dueAfterWorkingDays(lapsesAt, workingDays),
  });
});
