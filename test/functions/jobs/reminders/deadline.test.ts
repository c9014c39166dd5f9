import { expect, it } from "vitest";
import { maxReminders, waitPolicies } from "#schemas/catalogue/reminder-policy.ts";
import { extendDeadline, nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";

const since = "2022-10-10T03:00:00.000Z";
const due = "2022-10-17T16:59:59.999Z";
const morning = (day: number) => `2022-10-${day}T00:00:00.000Z`;
const inReview = aNominationInStage(since, ["province-review", "decision"], { since, due });

it.each(Object.entries(waitPolicies))("reminds %s before the deadline", (_party, { remindOn }) => {
  expect(remindOn[0]).toBeLessThan(0);
  expect(remindOn.length).toBeLessThanOrEqual(maxReminders);
});

it("keeps a missed deadline, and says when the review passes on", () => {
  expect(nominationDeadline(inReview, morning(19))).toMatchObject({
    party: "reviewer",
    due,
    originalDue: due,
    isOverdue: true,
    reminders: [morning(14), morning(18), morning(20)],
    passesOn: { at: morning(24), to: "desk" },
  });
});

it("keeps the original deadline and each extension", () => {
  const first = { at: morning(19), to: "2022-10-26T16:59:59.999Z", reason: "reassigned" } as const;
  const second = {
    at: morning(24),
    to: "2022-10-31T16:59:59.999Z",
    reason: "hold-lifted",
  } as const;
  const extended = extendDeadline(extendDeadline(inReview, first), second);
  expect(nominationDeadline(extended, morning(25))).toMatchObject({
    due: second.to,
    originalDue: due,
    isOverdue: false,
    extensions: [
      { ...first, from: due },
      { ...second, from: first.to },
    ],
  });
});

it("drops an automatic reminder for each one that the desk sent", () => {
  const reminded = { ...inReview, wait: { remindedAt: [morning(11), morning(12)] } };
  expect(nominationDeadline(reminded, morning(19))?.reminders).toEqual([morning(14)]);
});
