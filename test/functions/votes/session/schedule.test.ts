import { describe, expect, it } from "vitest";
import {
  findOpinionDeadline,
  listReminderTimes,
  suggestExtendedClosing,
} from "#functions/votes/session/schedule.rules.ts";
import { awaitsNoBallot } from "#functions/votes/turnout/pending-ballots.rules.ts";
import { isTimeToWarn } from "#functions/votes/turnout/silence.rules.ts";
import { addSeconds, secondsBetween } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { anId, aSession } from "#test/support/a-session.ts";

/** A time in Vietnam, by default on Tuesday 25/10/2022. */
const at = (time: string, day = 25) => new Date(`2022-10-${day}T${time}:00+07:00`).toISOString();

function aVote(closesAt: string, overrides: Partial<Session> = {}): Session {
  const opensAt = at("08:00");
  const schedule = { calledAt: at("08:00", 11), opensAt, closesAt, secondsToAnswer: secondsBetween(opensAt, closesAt) };
  return aSession({}, { body: "council", ...schedule, ...overrides });
}

const meeting = aVote(at("11:30"));
const lateMeeting = { ...meeting, closesAt: at("12:00") };
const extendedByDays = { ...meeting, closesAt: at("17:00", 27) };
const openedInRoom = aVote(at("11:30"), { calledAt: undefined });
const clusterAtOnce = aVote(at("11:30"), { calledAt: undefined, body: "cluster" });

it.each<[string, Session, string[]]>([
  ["a meeting", meeting, [at("07:00")]],
  ["a meeting of four hours", aVote(at("12:00")), [at("07:00")]],
  ["a cluster's meeting", { ...meeting, body: "cluster" }, [at("07:00")]],
  ["a late meeting", lateMeeting, [at("07:00")]],
  ["a meeting that was called within the hour", { ...meeting, calledAt: at("07:00") }, []],
  ["the council's vote that opened in the room", openedInRoom, []],
  ["a cluster's short vote that opened at once", clusterAtOnce, [at("08:30")]],
  ["a scheduled vote of a whole day", aVote(at("17:00")), [at("07:00"), at("14:00")]],
  ["a meeting that was extended past its day", extendedByDays, [at("07:00"), at("14:00", 27)]],
  ["a second round", { ...extendedByDays, round: 2 }, [at("17:00", 26), at("14:00", 27)]],
])("reminds the members of %s", (_vote, session, times) => {
  expect(listReminderTimes(session, session.opensAt)).toEqual(times);
});

it.each<[string, Session, string]>([
  ["a meeting", meeting, at("11:15")],
  ["a late meeting", lateMeeting, at("11:45")],
  ["a meeting that was extended past its day", extendedByDays, at("09:45")],
  ["a cluster's short vote that opened at once", clusterAtOnce, at("09:45")],
])("begins to warn of the turnout of %s", (_vote, session, from) => {
  expect([isTimeToWarn(session, addSeconds(from, -1)), isTimeToWarn(session, from)]).toEqual([false, true]);
});

it.each<[string, Session, string]>([
  ["a meeting", meeting, at("12:00")],
  ["a late meeting", lateMeeting, at("12:30")],
  ["a vote of a whole day", aVote(at("17:00")), at("17:00", 27)],
  ["a meeting that was extended past its day", extendedByDays, at("17:00", 31)],
])("proposes an extension of %s", (_vote, session, to) => {
  expect(suggestExtendedClosing(session)).toBe(to);
});

it("ends written opinions two hours before the closing", () => {
  expect(findOpinionDeadline(meeting)).toBe(at("09:30"));
});

describe("closing early", () => {
  const withdrawing = (...numbers: number[]): Session => ({
    ...meeting,
    withdrawn: numbers.map((number) => ({ nominationId: anId("n", number), round: 1, at: at("09:00") })),
  });

  it.each([
    ["all have voted", meeting, { cast: 5, members: 5 }, true],
    ["one member is absent", meeting, { cast: 4, members: 5 }, false],
    ["one of two nominees has withdrawn", withdrawing(1), { cast: 4, members: 5 }, false],
    ["every nominee has withdrawn", withdrawing(1, 2), { cast: 0, members: 5 }, true],
    ["the members are not invited yet", withdrawing(1, 2), undefined, false],
  ])("when %s", (_when, session, box, isAllowed) => {
    expect(awaitsNoBallot(session, box)).toBe(isAllowed);
  });
});
