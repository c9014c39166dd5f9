// The expected values come from "The route" and "Emails" in functions/PROCEDURE.md, from "Deadlines" in
// functions/seasons/README.md, and from Articles 111 and 112 of the Labour Code.

import { describe, expect, it, onTestFinished } from "vitest";
import { setEnteredDeadlines } from "#schemas/values/allowed-days.ts";
import {
  addWorkingSeconds,
  deadlineInWorkingHours,
  dueAfterWorkingDays,
  dueOfWait,
  extendedDueDate,
  isEnteredDayOff,
  isHoliday,
  isWorkingDay,
  isWorkingHour,
  listWeekdaysOff,
  morningBeforeDue,
  nextWorkingTime,
  setEnteredDaysOff,
  type TimedStage,
  workingDaysBetween,
  workingDaySeconds,
  workingDayStart,
  workingDaysToTimeoutSeconds,
  workingSecondsBetween,
} from "#schemas/values/working-days.ts";

/** A time in Vietnam in 2022, such as "10-07 18:00". That day was a Friday. */
const at = (time: string) => new Date(`2022-${time.replace(" ", "T")}+07:00`).toISOString();
const endOf = (day: string) => at(`${day} 23:59:59.999`);

describe("working days in Vietnam", () => {
  it.each([
    ["2022-10-03T02:00:00.000Z", 5, "2022-10-10T16:59:59.999Z", "a plain week"],
    ["2022-10-07T02:00:00.000Z", 1, "2022-10-10T16:59:59.999Z", "over a weekend"],
    ["2022-01-28T02:00:00.000Z", 5, "2022-02-11T16:59:59.999Z", "over Tết"],
    ["2022-10-03T17:30:00.000Z", 1, "2022-10-05T16:59:59.999Z", "past midnight in Vietnam"],
  ])("from %s, %i working days end at %s (%s)", (from, days, end) => {
    expect(dueAfterWorkingDays(from, days)).toBe(end);
  });

  it.each([
    ["Tết 2018", "2018-02-13", "2018-02-21"],
    ["Tết 2027", "2027-02-03", "2027-02-11"],
    ["National Day 2021", "2021-09-01", "2021-09-06"],
    ["National Day 2023", "2023-08-31", "2023-09-05"],
    ["National Day 2024", "2024-08-30", "2024-09-04"],
    ["National Day 2026", "2026-08-31", "2026-09-03"],
    ["National Day 2027", "2027-09-01", "2027-09-06"],
    ["24 November 2026", "2026-11-23", "2026-11-25"],
  ])("closes for %s between %s and %s", (_name, lastDay, firstDay) => {
    expect(isWorkingDay(lastDay)).toBe(true);
    expect(dueAfterWorkingDays(`${lastDay}T02:00:00.000Z`, 1)).toBe(`${firstDay}T16:59:59.999Z`);
  });

  it("works on a holiday's date in the years before it was introduced", () => {
    expect(["2020-09-01", "2020-09-03", "2025-11-24", "2026-07-27"].every(isWorkingDay)).toBe(true);
  });

  it("gives a day in lieu of a holiday on a weekend", () => {
    const off = ["2023-01-02", "2023-01-20", "2023-01-26", "2023-05-02", "2023-05-03", "2023-09-04"];
    expect(off.filter(isWorkingDay)).toEqual([]);
    expect(["2023-01-03", "2023-01-27", "2023-05-04", "2023-09-05"].every(isWorkingDay)).toBe(true);
  });

  it.each([
    ["10-03 09:00", "10-10 23:59", 5],
    ["10-03 09:00", "10-03 23:59", 0],
    ["10-07 09:00", "10-09 09:00", 0],
    ["10-08 09:00", "10-10 09:00", 1],
    ["08-31 09:00", "09-05 09:00", 1],
    ["10-10 09:00", "10-07 09:00", -1],
  ])("from %s to %s there are %i", (from, to, days) => {
    expect(workingDaysBetween(at(from), at(to))).toBe(days);
  });
});

describe("a day off that an administrator enters", () => {
  it.each([
    // day, is worked, is a holiday, was entered
    ["2022-08-30", true, false, false],
    ["2022-08-31", false, true, true],
    ["2022-09-02", false, true, false],
    ["2022-09-04", false, false, false],
  ])("beside %s", (day, ...expected) => {
    onTestFinished(setEnteredDaysOff(["2022-08-31"]));
    expect([isWorkingDay(day), isHoliday(day), isEnteredDayOff(day)]).toEqual(expected);
  });

  it("is listed among the holidays on weekdays, in order", () => {
    onTestFinished(setEnteredDaysOff(["2022-08-31", "2022-09-02"]));
    expect(listWeekdaysOff("2022-04-11", "2022-09-02")).toEqual([
      "2022-04-11",
      "2022-05-02",
      "2022-05-03",
      "2022-08-31",
      "2022-09-01",
      "2022-09-02",
    ]);
  });

  it("is worked again once the entry is undone", () => {
    setEnteredDaysOff(["2022-10-05"])();
    expect(isWorkingDay("2022-10-05")).toBe(true);
  });
});

describe("working hours last from 07:00 to 18:00", () => {
  it.each([
    // time, is in working hours, next working time, where a deadline at that time moves
    ["10-07 00:30", false, "10-07 07:00", "10-07 17:00"],
    ["10-07 06:59", false, "10-07 07:00", "10-07 17:00"],
    ["10-07 07:00", true, "10-07 07:00", "10-07 07:00"],
    ["10-07 17:59", true, "10-07 17:59", "10-07 17:59"],
    ["10-07 18:00", false, "10-10 07:00", "10-10 17:00"],
    ["10-08 00:00", false, "10-10 07:00", "10-10 17:00"],
    ["10-08 10:00", false, "10-10 07:00", "10-10 17:00"],
    ["01-31 10:00", false, "02-07 07:00", "02-07 17:00"],
  ])("at %s", (time, isAtWork, next, deadline) => {
    expect(isWorkingHour(at(time))).toBe(isAtWork);
    expect(nextWorkingTime(at(time))).toBe(at(next));
    expect(deadlineInWorkingHours(at(time))).toBe(at(deadline));
  });

  it.each([
    ["10-06 09:00", 2, "10-06 11:00"],
    ["10-06 16:00", 2, "10-07 07:00"],
    ["10-07 17:00", 3, "10-10 09:00"],
    ["10-08 10:00", 1, "10-10 08:00"],
    ["10-06 09:00", 23, "10-10 10:00"],
  ])("from %s, %i hours end at %s", (from, hours, to) => {
    expect(addWorkingSeconds(at(from), hours * 3600)).toBe(at(to));
    expect(workingSecondsBetween(at(from), at(to))).toBe(hours * 3600);
  });

  it.each([
    ["10-06 00:00", "10-06 23:59", workingDaySeconds],
    ["10-07 18:00", "10-10 07:00", 0],
    ["10-06 11:00", "10-06 09:00", 0],
  ])("between %s and %s lie %i seconds", (from, to, seconds) => {
    expect(workingSecondsBetween(at(from), at(to))).toBe(seconds);
  });
});

describe("deadlines", () => {
  it.each([
    ["province-review", "10-17"],
    ["decision", "10-24"],
    ["revision", "10-24"],
    ["appraisal", "11-07"],
  ] as const)("%s that begins on 10 October is due on %s", (wait, due) => {
    expect(dueOfWait(wait, at("10-10 09:00"))).toBe(endOf(due));
  });

  it.each([
    [-3, "10-12"],
    [-1, "10-14"],
    [0, "10-17"],
    [5, "10-24"],
  ])("the daily email of %i working days after Monday 17 October leaves on %s", (days, day) => {
    expect(workingDayStart(endOf("10-17"), days)).toBe(at(`${day} 07:00`));
  });

  it("the morning before a Monday is Friday's", () => {
    expect(morningBeforeDue(endOf("10-17"), 1)).toBe(at("10-14 08:00"));
  });

  it.each([
    ["late work gets five working days", "10-24", undefined, "11-14"],
    ["work that is nearly due gets five too", "11-11", undefined, "11-14"],
    ["a later deadline stays", "11-15", undefined, "11-15"],
    ["work of three days gets three", "10-24", 3, "11-10"],
  ])("taken over on Monday 7 November, %s", (_case, due, allowedDays, expected) => {
    const stage: TimedStage = { kind: "signature", stage: "decision", openedAt: at("10-10 09:00"), due: endOf(due) };
    expect(extendedDueDate(stage, at("11-07 09:00"), allowedDays)).toBe(endOf(expected));
  });

  it.each([
    ["review", "11-09"],
    ["revision", "11-11"],
  ] as const)(
    "if the office gives an appraisal two days and a correction four, a late %s is due on %s",
    (kind, due) => {
      const from = "2022-01-01";
      onTestFinished(
        setEnteredDeadlines([
          { from, wait: "appraisal", workingDays: 2 },
          { from, wait: "revision", workingDays: 4 },
        ]),
      );
      const stage: TimedStage = { kind, stage: "appraisal", openedAt: at("10-10 09:00"), due: endOf("10-12") };
      expect(extendedDueDate(stage, at("11-07 09:00"))).toBe(endOf(due));
    },
  );

  it.each([
    [2, 6],
    [5, 10],
    [20, 31],
  ])("a workflow's timeout for %i working days has their weekends and three days to spare: %i", (workingDays, days) => {
    expect(workingDaysToTimeoutSeconds(workingDays)).toBe(days * 86_400);
  });
});
