// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import { isResultPending, withMeetingWithdrawals, withWithdrawals } from "#functions/votes/results/withdrawal.rules.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aMeeting, type Standing } from "#test/support/a-meeting.ts";
import { aRound } from "#test/support/a-result.ts";
import { anId, aSession } from "#test/support/a-session.ts";

const at = "2022-10-14T03:00:00.000Z";
const toIds = (numbers: readonly number[]) => new Set(numbers.map((number) => anId("n", number)));

describe("During a session: a nominee that withdraws cannot win", () => {
  const chairWait = { asked: 1, due: at };
  const chairDecision = { by: "voter-1", at, name: "Ủy viên 1", reason: "Bền hơn", chosen: [] };
  const mark = (number: number, round: number) => ({ nominationId: anId("n", number), at, round });

  it.each<[string, Partial<Session>, boolean]>([
    ["is open", { state: "open" }, true],
    ["is tied", { state: "tied" }, true],
    ["waits for the chair", { state: "tied", chairWait }, true],
    ["was settled by the chair", { state: "tied", chairWait, chairDecision }, false],
    ["got no answer from any chair", { state: "tied", chairWait: { ...chairWait, lapsed: at } }, false],
    ["is counted", { state: "counted" }, false],
    ["is announced", { state: "announced" }, false],
    ["is cancelled", { state: "cancelled" }, false],
  ])("a vote that %s", (_case, overrides, isPending) => {
    const session = aSession({}, overrides);
    expect(isResultPending(session)).toBe(isPending);
    expect(withWithdrawals(session, toIds([1]), at)).toEqual(
      isPending ? { ...session, withdrawn: [mark(1, 1)] } : undefined,
    );
  });

  const secondRound = { round: 2, results: [aRound(1, ["won", "tied", "tied", "failed", "returned"])] };
  const withChair = { state: "tied", results: [aRound(1, ["still tied", "still tied"])] } satisfies Partial<Session>;

  it.each<[string, Partial<Session>, number[], Session["withdrawn"]]>([
    ["nothing changes if nobody left", {}, [], undefined],
    ["nobody is marked twice", { withdrawn: [mark(1, 1)] }, [1], undefined],
    ["a later withdrawal is added", { withdrawn: [mark(1, 1)] }, [1, 2], [mark(1, 1), mark(2, 1)]],
    ["the first round's winner leaves in the second", secondRound, [1], [mark(1, 2)]],
    ["a tied nominee leaves in the second", secondRound, [2], [mark(2, 2)]],
    ["a tied nominee leaves before the chair decides", withChair, [2], [mark(2, 2)]],
    ["those who failed or were returned keep that verdict", secondRound, [4, 5], undefined],
  ])("%s", (_case, overrides, gone, expected) => {
    expect(withWithdrawals(aSession({ nominees: 5 }, overrides), toIds(gone), at)?.withdrawn).toEqual(expected);
  });
});

describe("Blocs: if a meeting's winner withdraws before the result, the next in rank moves up", () => {
  const flag = { rank: 1 };
  const certificate = (rank: number) => ({ rank, runnerUp: true as const });
  const left = { withdrawn: true } as const;
  const was = (minutedRank: number, standing: Standing) => ({ ...standing, minutedRank });
  const minuted = [flag, certificate(2), certificate(3), {}];

  it.each<[string, Standing[], number[], Standing[]]>([
    ["the flag's winner leaves", minuted, [1], [was(1, left), was(2, flag), was(3, certificate(2)), {}]],
    ["the second leaves", minuted, [2], [flag, was(2, left), was(3, certificate(2)), {}]],
    ["two leave at once", minuted, [1, 2], [was(1, left), was(2, left), was(3, flag), {}]],
    ["one without a rank leaves", minuted, [4], [flag, certificate(2), certificate(3), left]],
    [
      "the list is not in the order of rank",
      [certificate(3), {}, flag, certificate(2)],
      [3],
      [was(3, certificate(2)), {}, was(1, left), was(2, flag)],
    ],
    [
      "another leaves later",
      [was(1, left), was(2, flag), was(3, certificate(2))],
      [1, 2],
      [was(1, left), was(2, left), was(3, flag)],
    ],
  ])("%s", (_case, before, gone, after) => {
    expect(withMeetingWithdrawals(aMeeting(before), toIds(gone))).toStrictEqual(aMeeting(after));
  });

  it("the record becomes a draft when its last nominee leaves", () => {
    expect(withMeetingWithdrawals(aMeeting([flag, left]), toIds([1]))).toEqual(aMeeting([was(1, left), left], "draft"));
  });

  it.each<[string, BlocMeeting, number[]]>([
    ["the record is a draft", aMeeting(minuted, "draft"), [1]],
    ["it is being confirmed", aMeeting(minuted, "confirming"), [1]],
    ["it is confirmed, so that the place stays empty", aMeeting(minuted, "confirmed"), [1]],
    ["the nominee is not on it", aMeeting(minuted), [5]],
    ["the withdrawal is already marked", aMeeting([was(1, left), was(2, flag)]), [1]],
  ])("nothing changes if %s", (_case, meeting, gone) => {
    expect(withMeetingWithdrawals(meeting, toIds(gone))).toBeUndefined();
  });
});
