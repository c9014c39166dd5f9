import { describe, expect, it } from "vitest";
import { planDowntimeExtension } from "#functions/votes/session/manage/downtime.rules.ts";
import { nextChairStepAt, tieBreakDue } from "#functions/votes/tie/chair.rules.ts";
import { findSilence } from "#functions/votes/turnout/silence.rules.ts";
import { chairPolicy } from "#schemas/catalogue/reminder-policy.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { addWorkingSeconds, isWorkingHour, workingSecondsBetween } from "#schemas/values/working-days.ts";
import { aSession } from "#test/support/a-session.ts";

/** A time in Vietnam in October 2022. The 10th is a Monday. */
const at = (day: number, time: string) => new Date(`2022-10-${day}T${time}:00+07:00`).toISOString();
const opensAt = at(10, "08:00");

const aMeeting = (day: number) =>
  aSession({}, { body: "council", opensAt: at(day, "08:00"), closesAt: at(day, "11:30"), secondsToAnswer: 3.5 * 3600 });

describe("downtime", () => {
  it.each([
    { day: 12, to: at(13, "09:00") },
    { day: 14, to: at(17, "09:00") },
  ])("from 15:00 to 23:00 on the closing day $day is given back the next working morning", ({ day, to }) => {
    const round = { opensAt, closesAt: at(day, "17:00"), results: [] };
    const outage = { from: at(day, "15:00"), to: at(day, "23:00") };
    expect(planDowntimeExtension(round, [outage], outage.to)).toEqual({ to, lostSeconds: 7200 });
  });

  // The 15th is a Saturday.
  it.each([
    ["that ends before the closing", 11, "09:00", at(11, "09:20"), at(11, "11:50")],
    ["of minutes across the closing", 11, "11:25", at(11, "11:40"), at(11, "11:55")],
    ["of hours across the closing", 11, "11:25", at(11, "14:00"), at(11, "16:35")],
    ["that lasts until the evening", 11, "11:25", at(11, "20:00"), at(12, "11:00")],
    ["from before the start", 11, "06:00", at(11, "11:35"), at(11, "15:35")],
    ["on a Saturday, with the members in the room", 15, "11:10", at(15, "11:40"), at(15, "12:10")],
    ["on a Saturday, after which they have left", 15, "11:25", at(15, "14:00"), at(17, "09:35")],
  ])("%s is made good to a meeting", (_outage, day, from, now, closing) => {
    const outages = [{ from: at(day, from), to: now }];
    expect(planDowntimeExtension(aMeeting(day), outages, now)?.to).toBe(closing);
  });

  it("gives a late meeting all the time that it lost, also beyond four hours", () => {
    const late = { ...aMeeting(11), closesAt: at(11, "13:00") };
    const outage = { from: at(11, "08:30"), to: at(11, "13:10") };
    expect(planDowntimeExtension(late, [outage], outage.to)?.to).toBe(at(11, "17:40"));
  });

  it("counts a meeting's second outage, which began before the first was made good", () => {
    const outages = [
      { from: at(11, "11:25"), to: at(11, "11:29") },
      { from: at(11, "11:31"), to: at(11, "13:31") },
    ];
    expect(planDowntimeExtension(aMeeting(11), outages, at(11, "13:31"))?.to).toBe(at(11, "15:31"));
  });

  it("gives a vote of several days only the minutes before its closing", () => {
    const round = { ...aMeeting(11), opensAt, secondsToAnswer: 27.5 * 3600 };
    const outage = { from: at(11, "11:25"), to: at(11, "14:00") };
    expect(planDowntimeExtension(round, [outage], outage.to)?.to).toBe(at(11, "14:05"));
  });

  it("extends a vote only once on a host that is switched off every night", () => {
    const round = { opensAt, closesAt: at(13, "17:00"), results: [] };
    const nights = [10, 11].map((day) => ({ from: at(day, "18:00"), to: at(day + 1, "07:00") }));
    const first = planDowntimeExtension(round, nights, at(11, "07:00"))!;
    expect(first.to).toBe(at(14, "17:00"));
    const extension = {
      ...first,
      by: "system",
      at: at(11, "07:00"),
      round: 1,
      from: round.closesAt,
    };
    const extended = { ...round, closesAt: first.to, extensions: [extension] };
    expect(planDowntimeExtension(extended, nights, at(12, "07:00"))).toBeUndefined();
  });
});

it("ends added working time and the chair's deadline in working hours, also around Tết", () => {
  for (let hours = 0; hours < 24 * 21; hours += 5) {
    const from = addSeconds("2023-01-13T00:17:00.000Z", hours * 3600);
    const to = addWorkingSeconds(from, hours * 600);
    expect(workingSecondsBetween(from, to)).toBe(hours * 600);
    const due = tieBreakDue(from);
    const passedOverAt = nextChairStepAt({ asked: chairPolicy.reminders + 1, due });
    expect([to, due, passedOverAt].filter((time) => !isWorkingHour(time))).toEqual([]);
  }
});

it("warns of low turnout on Friday afternoon if half time falls on the weekend", () => {
  const times = { opensAt: at(14, "09:00"), closesAt: at(16, "17:00"), secondsToAnswer: 56 * 3600 };
  const session = aSession({}, times);
  const box = { cast: 2, members: session.electorate.length };
  expect([at(14, "11:00"), at(14, "14:00"), at(16, "17:00")].map((now) => findSilence(session, box, now))).toEqual([
    undefined,
    "at-risk",
    undefined,
  ]);
});
