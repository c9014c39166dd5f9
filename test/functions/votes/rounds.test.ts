// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import {
  freePlacesInRound,
  hasRoundFailed,
  isSessionUnfinished,
  remainingCandidates,
  roundCandidates,
  roundPlacePools,
  roundVoters,
  sessionDisplayState,
  sessionEndTime,
  withPlaceKinds,
} from "#schemas/rules/votes/rounds.rules.ts";
import type { Candidate, Session } from "#schemas/votes/session.ts";
import { aRound, toNumber } from "#test/support/a-result.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";

const at = "2022-10-14T03:00:00.000Z";
const withFour = (overrides: Partial<Session>) => aSession({ nominees: 4 }, overrides);
const toNumbers = (candidates: readonly Candidate[]) => candidates.map(({ nominationId }) => toNumber(nominationId));
const leaves = (number: number, round: number) => [{ nominationId: anId("n", number), at, round }];

const first = aRound(1, ["won", "tied", "tied", "tied"]);
const second = aRound(2, ["-", "outranked", "tied", "tied"]);

describe("Ties: the members vote again on the tied nominees", () => {
  it.each<[string, Partial<Session>, number, number[], number[]]>([
    // case, session, round, nominees, those who have not withdrawn
    ["the first round has the whole list", { results: [first] }, 1, [1, 2, 3, 4], [1, 2, 3, 4]],
    ["the second has the tied", { results: [first, second] }, 2, [2, 3, 4], [2, 3, 4]],
    ["a third has those still tied", { results: [first, second] }, 3, [3, 4], [3, 4]],
    ["there is no second before the first is counted", {}, 2, [], []],
    ["one withdraws in this round", { results: [first], withdrawn: leaves(2, 2) }, 2, [2, 3, 4], [3, 4]],
    ["one withdrew in an earlier round", { results: [first], withdrawn: leaves(2, 1) }, 2, [2, 3, 4], [3, 4]],
    ["one withdraws in a later round", { withdrawn: leaves(2, 2) }, 1, [1, 2, 3, 4], [1, 2, 3, 4]],
  ])("%s", (_case, overrides, round, listed, remaining) => {
    expect(toNumbers(roundCandidates(withFour(overrides), round))).toEqual(listed);
    expect(toNumbers(remainingCandidates(withFour(overrides), round))).toEqual(remaining);
  });

  it.each([
    [1, ["voter-1", "voter-2", "voter-3"]],
    [2, ["voter-1", "voter-2"]],
  ])("round %i invites those who may vote on one of its nominees", (round, invited) => {
    const electorate = [aVoter(1), aVoter(2, [2]), aVoter(3, [2, 3, 4]), aVoter(4, [1, 2, 3, 4])];
    const voters = roundVoters(withFour({ electorate, results: [first] }), round);
    expect(voters.map(({ personId }) => personId)).toEqual(invited);
  });
});

describe("Limited places", () => {
  const all = [1, 2, 3, 4];
  const pool = (numbers: number[], places: number, keptPlaces = 0) => ({
    nominationIds: numbers.map((number) => anId("n", number)),
    places,
    keptPlaces,
  });
  const three = (...verdicts: Parameters<typeof aRound>[1]) => ({ flagPlaces: 3, results: [aRound(1, verdicts)] });
  const kinds = ["alliance", "alliance", "cooperative", "cooperative"] as const;
  const byKind = {
    placesByKind: { alliance: 1, cooperative: 2 },
    candidates: kinds.map((placeKind, index) => aCandidate(index + 1, { placeKind })),
  };

  it.each<[string, Partial<Session>, number, object[], number | undefined]>([
    // case, session, round, pools, free places
    ["the council has none", {}, 1, [], undefined],
    ["a round's own winners do not count against it", three("won", "tied", "tied", "tied"), 1, [pool(all, 3)], 3],
    ["a bloc has flags and certificates", { flagPlaces: 1, meritPlaces: 2 }, 1, [pool(all, 3)], 3],
    [
      "other awards do not compete",
      { flagPlaces: 1, candidates: [aCandidate(1, { award: "MERIT_BCH" }), aCandidate(2)] },
      1,
      [pool([2], 1)],
      1,
    ],
    ["the first round's winner has taken one", three("won", "tied", "tied", "tied"), 2, [pool(all, 2)], 2],
    ["the rest stay free without a tie", three("won", "failed", "failed", "failed"), 2, [pool(all, 2)], 2],
    ["a winner on hold keeps one", three("won, but on hold", "tied", "tied", "tied"), 2, [pool(all, 2, 1)], 2],
    ["any other on hold keeps none", three("on hold", "tied", "tied", "tied"), 2, [pool(all, 3)], 3],
    [
      "a winner that withdraws frees one",
      { ...three("won", "tied", "tied", "tied"), withdrawn: leaves(1, 2) },
      2,
      [pool(all, 3)],
      3,
    ],
    ["a regulation divides them by kind", { ...byKind, flagPlaces: 3 }, 1, [pool([1, 2], 1), pool([3, 4], 2)], 3],
    [
      "only the tied kind's places are offered again",
      { ...byKind, ...three("tied", "tied", "won", "failed") },
      2,
      [pool([1, 2], 1), pool([3, 4], 1)],
      1,
    ],
    [
      "each kind's tie is offered its places",
      { ...byKind, ...three("tied", "tied", "tied", "tied") },
      2,
      [pool([1, 2], 1), pool([3, 4], 2)],
      3,
    ],
  ])("%s", (_case, overrides, round, pools, free) => {
    expect(roundPlacePools(withFour(overrides), round)).toEqual(pools);
    expect(freePlacesInRound(withFour(overrides), round)).toBe(free);
  });

  it.each([
    ["FLAG_VCA", "lm-kon-tum", "alliance"],
    ["FLAG_VCA", "htx-po-ko", "cooperative"],
    ["MERIT_BCH", "lm-kon-tum", undefined],
  ] as const)("%s for %s competes for the places of kind %s", (award, organisationId, kind) => {
    const [candidate] = withPlaceKinds([aCandidate(1, { award, organisationId })], ["lm-gia-lai", "lm-kon-tum"]);
    expect(candidate?.placeKind).toBe(kind);
  });
});

describe("During a session", () => {
  const { opensAt, closesAt } = aSession();
  const earlier = "2022-10-10T00:59:59.999Z";

  it.each<[Session["state"], number, string, string, boolean]>([
    ["open", 1, earlier, "called", true],
    ["open", 1, opensAt, "open", true],
    ["open", 2, earlier, "open", true],
    ["tied", 2, at, "tied", true],
    ["counted", 1, at, "counted", true],
    ["announced", 1, at, "announced", false],
    ["cancelled", 1, earlier, "cancelled", false],
  ])(
    "one that is %s in round %i shows at %s as %s, and is unfinished: %s",
    (state, round, now, shown, isUnfinished) => {
      expect(sessionDisplayState({ state, round, opensAt }, now)).toBe(shown);
      expect(isSessionUnfinished({ state })).toBe(isUnfinished);
    },
  );

  it.each([
    ["was counted with a quorum", {}, false],
    ["had no quorum", { quorate: false }, true],
    ["had a damaged ballot box", { damage: { refused: 1, unmatched: 1 } }, true],
  ])("a second round that %s leaves the first as it was", (_case, changes, hasFailed) => {
    const session = { results: [first, { ...second, ...changes }] };
    expect([hasRoundFailed(session, 1), hasRoundFailed(session, 2)]).toEqual([false, hasFailed]);
  });

  const results = [first, second];
  const chairWait = { asked: 1, due: closesAt };
  const chairDecision = { by: "voter-1", at, name: "Ủy viên 1", reason: "Bền hơn", chosen: [] };

  it.each<[string, Partial<Session>, string]>([
    ["its closing time before a count", {}, closesAt],
    ["its last count", { results, chairWait }, second.countedAt],
    ["the chair's choice", { results, chairWait, chairDecision }, at],
    ["the end of the wait for a chair", { results, chairWait: { ...chairWait, lapsed: at } }, at],
  ])("its minutes are dated by %s", (_case, overrides, time) => {
    expect(sessionEndTime(withFour(overrides))).toBe(time);
  });
});
