// The expected values come from functions/PROCEDURE.md and functions/seasons/README.md. Each title names its section.
// All days are in October 2022, which has no holiday. Its Mondays are the 3rd, 10th, 17th, 24th and 31st.

import { describe, expect, it } from "vitest";
import { maxReminders, waitPolicies } from "#schemas/catalogue/reminder-policy.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import {
  countDueReminders,
  draftDeadline,
  extendDeadline,
  hasNoReminderLeft,
  listManualReminders,
  nominationDeadline,
  objectionDeadline,
  signatureDeadline,
} from "#schemas/rules/deadline.rules.ts";
import type { DeadlineExtension, WaitHistory } from "#schemas/values/wait.ts";
import { aNominationInStage, aRoute } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";

const toDate = (day: number) => `2022-10-${String(day).padStart(2, "0")}`;
/** 07:00 in Vietnam, when the daily email leaves. */
const morning = (day: number) => `${toDate(day)}T00:00:00.000Z`;
const end = (day: number) => `${toDate(day)}T16:59:59.999Z`;

type Changes = Partial<Nomination>;

/** A dossier that has waited for its province's reviewer since the 10th, and is due on the 17th. */
const aWaiting = (changes: Changes = {}) =>
  aNominationInStage(morning(10), ["province-review"], { due: end(17), ...heldBy("reviewer"), ...changes });
const heldBy = (role: RoleName) => ({ holder: { role, organisationId: "lm-kon-tum" } });
const deadlineOf = (changes: Changes, now = morning(19)) => nominationDeadline(aWaiting(changes), now);
const passedTo = (to: "desk" | "administrator") => ({ wait: { passedOn: { at: morning(24), to } } });
const byHand = (...days: number[]) => ({ wait: { remindedAt: days.map(morning) } });
const moved = (day: number, from: number, to: number, reason: DeadlineExtension["reason"] = "reassigned") => ({
  at: morning(day),
  from: end(from),
  to: end(to),
  reason,
});

describe("A missed deadline", () => {
  const atDecision = { route: aRoute(["decision"]), ...heldBy("chairman") };
  const provincial = { award: "FLAG_PROVINCE" } as const;

  it.each<[string, Changes, string, number[], string | undefined]>([
    // case, dossier, who must act, days of the reminders, who is asked after five working days
    ["a province's appraisal", {}, "reviewer", [14, 18, 20], "desk"],
    ["an appraisal in a province's own season", provincial, "reviewer", [14, 18, 20], undefined],
    ["a cluster's vote", heldBy("cluster-voter"), "cluster-leader", [12, 18, 20], "desk"],
    [
      "a late cluster's vote",
      { ...heldBy("cluster-voter"), ...passedTo("desk") },
      "desk",
      [14, 18, 20],
      "administrator",
    ],
    ["a bloc's vote", { ...provincial, ...heldBy("officer") }, "bloc-leader", [12, 18, 20], "reviewer"],
    ["a late bloc's vote", { ...provincial, ...passedTo("desk") }, "reviewer", [14, 18, 20], undefined],
    ["the desk's appraisal", heldBy("desk"), "desk", [14, 18, 20], "administrator"],
    [
      "one that the administrators were asked about",
      { ...heldBy("desk"), ...passedTo("administrator") },
      "desk",
      [14, 18, 20],
      undefined,
    ],
    ["a decision to draft", atDecision, "desk", [14, 18, 20], "administrator"],
    ["a decision to sign", { ...atDecision, decisionId: anId("d", 1) }, "chairman", [13, 18, 20], "administrator"],
    ["a returned dossier", { state: "returned" }, "revision", [14, 18, 31], undefined],
  ])("%s", (_case, changes, party, days, to) => {
    const passesOn = to && { at: morning(24), to };
    expect(deadlineOf(changes)).toMatchObject({ party, due: end(17), reminders: days.map(morning), passesOn });
  });

  it.each<Changes>([{ state: "draft" }, { state: "closed" }, { due: undefined }])("there is none for %o", (changes) => {
    expect(deadlineOf(changes)).toBeUndefined();
    expect(hasNoReminderLeft(aWaiting(changes), morning(31))).toBe(false);
  });

  it.each([
    [morning(17), false],
    [end(17), false],
    ["2022-10-17T17:00:00.000Z", true],
  ])("at %s, it is missed: %s", (now, isOverdue) => {
    expect(deadlineOf({}, now)?.isOverdue).toBe(isOverdue);
  });

  it("the desk has three working days for an objection", () => {
    expect(objectionDeadline(morning(13), morning(13))).toMatchObject({ party: "desk", due: end(18) });
  });
});

describe("Reminders", () => {
  it.each(Object.entries(waitPolicies))(
    "%s gets at most three, the first before the deadline",
    (_party, { remindOn }) => {
      expect(remindOn[0]).toBeLessThan(0);
      expect(remindOn.length).toBeLessThanOrEqual(maxReminders);
    },
  );

  it.each<[string, Changes, number[]]>([
    ["one by hand replaces the last", byHand(11), [14, 18]],
    ["two by hand replace two", byHand(11, 12), [14]],
    ["none leaves with the request itself", { since: morning(14) }, [18, 20]],
    ["none dates from before a move", { wait: { extensions: [moved(19, 17, 17)] } }, [20]],
  ])("%s", (_case, changes, days) => {
    expect(deadlineOf(changes)?.reminders).toEqual(days.map(morning));
  });

  it.each<[string, Changes, string, number, boolean]>([
    // case, dossier, now, automatic reminders so far, none is left
    ["before the first", {}, end(13), 0, false],
    ["at the first", {}, morning(14), 1, false],
    ["before the third", {}, end(19), 2, false],
    ["at the third", {}, morning(20), 3, true],
    ["after two and one by hand", byHand(11), morning(18), 2, true],
    ["for a cluster's leader", heldBy("cluster-voter"), end(11), 0, false],
    ["for a leader after the desk was asked", { ...heldBy("cluster-voter"), ...passedTo("desk") }, end(11), 0, true],
    ["for the desk after it was asked", { ...heldBy("desk"), ...passedTo("desk") }, end(11), 0, false],
  ])("%s", (_case, changes, now, count, isExhausted) => {
    expect(countDueReminders(deadlineOf(changes, now)!, now)).toBe(count);
    expect(hasNoReminderLeft(aWaiting(changes), now)).toBe(isExhausted);
  });

  it.each([
    ["from its start", undefined, 10, [17, 26, 28]],
    ["from its start, if the last day moved before", morning(3), 10, [17, 26, 28]],
    ["from a later move of the last day", morning(18), 18, [26, 28]],
  ])("a draft is due at the season's end, and is reminded %s", (_case, rescheduledAt, since, days) => {
    const deadline = draftDeadline({ createdAt: morning(10) }, { closes: toDate(31), rescheduledAt }, morning(19));
    expect(deadline).toMatchObject({
      since: morning(since),
      due: end(31),
      reminders: days.map(morning),
      lapsesAt: undefined,
    });
  });
});

describe("Lapsing, and A return", () => {
  const noPlace = { state: "returned", wait: { noPlaceSince: morning(11) } } as const;

  it.each<[string, Changes, object]>([
    // Forty weeks end on 24 July. Nine holidays are added: one at New Year, five at Tết and three around 30 April.
    ["an unanswered stage lapses 200 working days late", {}, { lapsesAt: "2023-08-04T16:59:59.999Z" }],
    ["a returned dossier lapses 15 late", { state: "returned" }, { lapsesAt: "2022-11-07T16:59:59.999Z" }],
    ["one without a place is never late or reminded", noPlace, { lapsesAt: end(17), isOverdue: false, reminders: [] }],
  ])("%s", (_case, changes, expected) => {
    expect(deadlineOf(changes)).toMatchObject(expected);
  });
});

describe("When a deadline moves", () => {
  it("the history has the original deadline and each move to another day", () => {
    const moves = [moved(19, 17, 26), moved(20, 26, 26), moved(24, 26, 31, "hold-lifted")];
    const extended = moves.reduce((dossier, { from: _from, ...move }) => extendDeadline(dossier, move), aWaiting());
    expect(nominationDeadline(extended, morning(25))).toMatchObject({
      due: end(31),
      originalDue: end(17),
      askedAt: morning(24),
      isOverdue: false,
      extensions: [moves[0], moves[2]],
    });
  });

  it("a deadline that never moved is its own original", () => {
    expect(deadlineOf({})).toMatchObject({ originalDue: end(17), extensions: [] });
  });

  const ofDossier = {
    objectionSince: morning(11),
    duplicateSince: morning(12),
    council: { day: toDate(28), ownDue: end(17) },
  };
  const wait: WaitHistory = { ...ofDossier, ...byHand(13).wait, ...passedTo("desk").wait };

  it.each<[DeadlineExtension["reason"], WaitHistory]>([
    ["hold-lifted", wait],
    ["day-off", wait],
    ["vote-undecided", wait],
    ["reassigned", ofDossier],
    ["draft-cancelled", ofDossier],
  ])("after %s, only the same holder keeps her reminders and her escalation", (reason, kept) => {
    const extended = extendDeadline(aWaiting({ wait }), { at: morning(25), to: end(31), reason });
    expect(extended.wait).toEqual({ ...kept, extensions: [moved(25, 17, 31, reason)] });
  });

  it("a first move stores nothing but itself", () => {
    const extended = extendDeadline(aWaiting(), { at: morning(25), to: end(31), reason: "reassigned" });
    expect(extended.wait).toStrictEqual({ extensions: [moved(25, 17, 31)] });
  });
});

describe("Deadlines: the chairman has ten working days from the drafting", () => {
  it.each<[string, Partial<Parameters<typeof signatureDeadline>[0]>, number, number[]]>([
    ["as stored", { due: end(17) }, 17, [13, 18, 20]],
    ["or fewer, if fewer were stored", { due: end(14) }, 14, [12, 17, 19]],
    ["although an earlier release renewed the date", { due: end(31) }, 17, [13, 18, 20]],
    [
      "or more after a recorded move",
      { due: end(24), extensions: [moved(11, 17, 24, "hold-lifted")] },
      24,
      [20, 25, 27],
    ],
    [
      "up to the last of two moves",
      { due: end(24), extensions: [moved(10, 17, 20), moved(11, 20, 24)] },
      24,
      [20, 25, 27],
    ],
    [
      "and the desk's reminders count",
      { due: end(17), remindedAt: morning(5), reminderTimes: [morning(4), morning(5)] },
      17,
      [13],
    ],
    ["as does the one that an earlier release stored", { due: end(17), remindedAt: morning(5) }, 17, [13, 18]],
  ])("%s", (_case, stored, due, days) => {
    const deadline = signatureDeadline({ openedAt: morning(3), ...stored }, morning(12));
    expect(deadline).toMatchObject({ party: "chairman", due: end(due), reminders: days.map(morning) });
  });

  it("a new draft has no reminder from the desk", () => {
    expect(listManualReminders({ openedAt: morning(3) })).toStrictEqual([]);
  });
});
