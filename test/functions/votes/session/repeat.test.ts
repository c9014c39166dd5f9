import { expect, it } from "vitest";
import {
  findRenumbering,
  findRepeatedVote,
  suggestRepeatClosing,
} from "#functions/votes/session/meeting/repeat.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aCandidate, anId, aSession } from "#test/support/a-session.ts";

/** A time in Vietnam, by default on the council's day. */
const at = (time: string, day = 25) => new Date(`2022-10-${day}T${time}:00+07:00`).toISOString();

const morning = { opensAt: at("08:00"), closesAt: at("11:30"), secondsToAnswer: 3.5 * 3600 };
const wholeDay = { closesAt: at("17:00"), secondsToAnswer: 9 * 3600 };
const aVote = (overrides: Partial<Session> = {}) =>
  aSession({}, { body: "council", state: "announced", listedIds: [anId("n", 1)], ...morning, ...overrides });

it.each<[string, Partial<Session>, string | undefined, boolean]>([
  ["the morning's meeting", {}, "2022-10-25", true],
  ["a meeting that the season does not name", {}, undefined, true],
  ["a meeting of the whole day", wholeDay, "2022-10-25", true],
  ["a long vote on another day than the council's", wholeDay, "2022-10-28", false],
  ["yesterday's meeting", { opensAt: at("08:00", 24), closesAt: at("11:30", 24) }, "2022-10-25", false],
  ["a cancelled vote", { state: "cancelled" }, "2022-10-25", false],
  ["a vote that is still open", { state: "open" }, "2022-10-25", false],
  ["a vote that decided another nominee", { listedIds: [anId("n", 1), anId("n", 2)] }, "2022-10-25", true],
  ["a vote on other nominees", { listedIds: [anId("n", 2)] }, "2022-10-25", false],
  ["a cluster's vote", { body: "cluster" }, "2022-10-25", false],
])("decides whether 30 minutes are enough after %s", (_vote, overrides, councilMeets, isShort) => {
  const repeated = findRepeatedVote([aVote(overrides)], [anId("n", 1)]);
  expect(suggestRepeatClosing({ councilMeets }, repeated, at("17:05"))).toBe(isShort ? at("17:35") : undefined);
});

it("repeats the vote that was called last, although a cancelled one was to open later", () => {
  const cancelled = aVote({ state: "cancelled", calledAt: at("08:00", 10), opensAt: at("08:00", 28) });
  const failed = aVote();
  const open = aVote({ state: "open", opensAt: at("12:00") });
  expect(findRepeatedVote([failed, open, cancelled], [anId("n", 1)])).toBe(failed);
});

const aList = (numbers: number[], more = {}) =>
  aVote({ candidates: numbers.map((number) => aCandidate(number, { printedPost: "", ...more })) });

it.each([
  ["the same list", aList([1, 2, 3]), undefined],
  ["the last nominee's withdrawal", aList([1, 2]), undefined],
  ["the first nominee's withdrawal", aList([2, 3]), { count: 2, first: expect.objectContaining({ from: 2, to: 1 }) }],
  ["a newcomer", aList([1, 2, 4, 3]), { count: 1, first: expect.objectContaining({ from: 3, to: 4 }) }],
  ["a resubmitted dossier", aList([3], { visit: 9 }), undefined],
])("compares the table's numbers after %s", (_change, repeat, expected) => {
  const earlier = aList([1, 2, 3]);
  expect(findRenumbering(earlier, repeat)).toEqual(expected && { earlierTitle: earlier.title, ...expected });
});

it("compares nothing with a list from before data format 23, which had no shared numbers", () => {
  expect(findRenumbering(aList([1, 2], { printedPost: undefined }), aList([2]))).toBeUndefined();
});
