// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import { type CandidateTally, tallyRound } from "#functions/votes/results/tally.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aResult, aRound } from "#test/support/a-result.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";
import { ruleDay, rules, toBallots } from "#test/support/vote-rules.ts";

/** What differs from the first round of a cluster of six, which has no limit of flags. */
type Setting = Partial<Session> & { voters?: number; gone?: number[]; onHold?: number[]; damaged?: true };
type Row = [string, Setting, string[], string[]];

/** Each string has the votes on one nominee, one letter per ballot: yes, no, return, abstain, or `-` for none. */
function tally({ voters = 6, gone = [], onHold = [], damaged, ...overrides }: Setting, votes: readonly string[]) {
  const stored = { FLAG_VCA: rules["a cluster"], MERIT_BCH: rules["the council on a certificate"] };
  const session = aSession({ voters, nominees: votes.length }, { rules: stored, ...overrides });
  const toIds = (numbers: number[]) => new Set(numbers.map((number) => anId("n", number)));
  const ballots = toBallots(votes);
  return tallyRound({
    session,
    round: session.round,
    day: ruleDay,
    ballots,
    gone: toIds(gone),
    frozen: toIds(onHold),
    damaged,
  });
}

function toText({ outcome, why, rank, runnerUp }: CandidateTally): string {
  return [`${outcome}: ${why}`, rank && `rank ${rank}`, runnerUp && "runner-up"].filter(Boolean).join(", ");
}

function expectOutcomes(_case: string, setting: Setting, votes: string[], expected: string[]): void {
  expect(tally(setting, votes).candidates.map(toText)).toEqual(expected);
}

const passed = "chosen: passed";
const failed = "not-chosen: below-threshold";
const returned = "returned: asked-to-supplement";
const waits = "waiting: no-quorum";
const won = (rank: number) => `${passed}, rank ${rank}`;
const outranked = (rank: number) => `not-chosen: beyond-quota, rank ${rank}`;
const secondRound = (rank: number) => `second-round: tie-at-last-place, rank ${rank}`;
const leftToChair = (rank: number) => `not-chosen: tie-at-last-place, rank ${rank}`;

const merit = (number: number) => aCandidate(number, { award: "MERIT_BCH" });
const council = { body: "council", candidates: [merit(1), merit(2)] } satisfies Setting;

/** The first of six members are recused from the nominees. */
const recusing = (count: number, nominees: number[]) =>
  [1, 2, 3, 4, 5, 6].map((number) => aVoter(number, number <= count ? nominees : []));

describe("Required shares", () => {
  it.each<Row>([
    ["each nominee passes or fails by its own votes", {}, ["yyyynn", "yyynnn", "aaaaaa"], [passed, failed, failed]],
    ["the quorum is just reached", council, ["yyyy", "yynn"], [passed, failed]],
    ["nothing is decided one ballot short of it", council, ["yyy", "nnn"], [waits, waits]],
    [
      "each award has its own share",
      { voters: 5, candidates: [aCandidate(1), merit(2)] },
      ["yyynn", "yyynn"],
      [failed, passed],
    ],
    [
      "a nominee that recuses everybody waits",
      { ...council, electorate: recusing(6, [1]) },
      ["----", "yyyy"],
      ["waiting: nobody-may-vote", passed],
    ],
    ["an older session of one member is still counted", { voters: 1, rules: undefined }, ["y"], [passed]],
  ])("%s", expectOutcomes);

  it.each<[string, number, string, object]>([
    ["everybody may vote", 0, "yyyy", { mayVote: 6, present: 4, quorum: 4, quorate: true }],
    ["one ballot is missing", 0, "yyy", { mayVote: 6, present: 3, quorum: 4, quorate: false }],
    ["two are recused from the whole list", 2, "yyy", { mayVote: 4, present: 3, quorum: 3, quorate: true }],
    ["all are", 6, "", { mayVote: 0, present: 0, quorum: 0, quorate: false }],
  ])("states the turnout if %s", (_case, recused, votes, turnout) => {
    const result = tally({ ...council, electorate: recusing(recused, [1, 2]) }, [votes, votes]);
    expect(result).toMatchObject({ members: 6, ...turnout });
  });

  it("stores a nominee's counts, and nothing that its verdict does not need", () => {
    const candidates = [aCandidate(1, { workers: { all: 10, women: 9 } }), aCandidate(2)];
    const [first] = tally({ electorate: recusing(1, [1]), candidates }, ["-yyyy", "yyyyy"]).candidates;
    expect(first).toStrictEqual({
      nominationId: anId("n", 1),
      name: "HTX số 1",
      award: "FLAG_VCA",
      agree: 4,
      disagree: 0,
      returned: 0,
      abstain: 0,
      recused: 1,
      absent: 1,
      members: 6,
      basis: 5,
      needed: 4,
      unanimous: true,
      outcome: "chosen",
      why: "passed",
    });
  });
});

describe("Secrecy: a nominee needs three ballots", () => {
  it.each<Row>([
    ["two decide nothing", { ...council, electorate: recusing(4, [1]) }, ["----yy", "yyyyyy"], [waits, passed]],
    ["three decide", { ...council, electorate: recusing(3, [1]) }, ["---yyn", "yyyyyy"], [passed, passed]],
    [
      "every kind of answer counts",
      { ...council, electorate: recusing(3, [1]) },
      ["---nra", "yyyyyy"],
      [returned, passed],
    ],
    [
      "one with two takes no flag",
      { flagPlaces: 1, electorate: recusing(4, [1]) },
      ["----yy", "yyyyyn"],
      [waits, won(1)],
    ],
  ])("%s", expectOutcomes);
});

describe("Limited places", () => {
  const one = { flagPlaces: 1 };
  const kinds = ["alliance", "alliance", "cooperative", "cooperative"] as const;
  const byKind = {
    flagPlaces: 2,
    placesByKind: { alliance: 1, cooperative: 1 },
    candidates: kinds.map((placeKind, index) => aCandidate(index + 1, { placeKind })),
  };

  it.each<Row>([
    ["the least dissent wins", { flagPlaces: 2 }, ["yyyyyn", "yyyyna", "yyyyyy"], [won(2), outranked(3), won(1)]],
    ["4 of 4 beats 5 of 6", { ...one, electorate: recusing(2, [1]) }, ["--yyyy", "yyyyyn"], [won(1), outranked(2)]],
    ["a return or an abstention is dissent", one, ["yyyyyr", "yyyyya", "yyyyyy"], [outranked(2), outranked(2), won(1)]],
    ["a flag stays free if nobody passes", one, ["yyynnn", "yynnnn"], [failed, failed]],
    [
      "a certificate takes no flag",
      { ...one, candidates: [merit(1), aCandidate(2)] },
      ["yyyyyy", "yyyyyn"],
      [passed, won(1)],
    ],
    ["a dossier is returned while a flag is free", { flagPlaces: 2 }, ["yyyyyy", "rrnnnn"], [won(1), returned]],
    ["it is not once others have won them all", one, ["yyyyyy", "rrnnnn"], [won(1), "not-chosen: no-place-left"]],
    [
      "each kind has its own places",
      byKind,
      ["yyyyyy", "yyyyyn", "yyyynn", "nnnnnn"],
      [won(1), outranked(2), won(1), failed],
    ],
    [
      "only a free place of its own kind returns a dossier",
      byKind,
      ["yyyyyy", "rrnnnn", "rrnnnn", "nnnnnn"],
      [won(1), "not-chosen: no-place-left", returned, failed],
    ],
    [
      "one kind does not take the other's flag",
      byKind,
      ["yyyyyy", "yyyyyy", "nnnnnn", "nnnnnn"],
      [secondRound(1), secondRound(1), failed, failed],
    ],
  ])("%s", expectOutcomes);
});

describe("Ties", () => {
  const second = { flagPlaces: 2, round: 2, results: [aRound(1, ["won", "tied", "tied"])] };
  const older = { FLAG_VCA: { ...rules["a cluster"], continuesRanks: undefined } };
  const third = {
    flagPlaces: 3,
    round: 3,
    rules: { FLAG_VCA: { ...rules["a cluster"], rounds: 3 } },
    results: [
      aRound(1, ["won", "tied", "tied", "tied"]),
      {
        ...aRound(2, []),
        candidates: [aResult(2, "won", { rank: 2 }), aResult(3, "tied", { rank: 3 }), aResult(4, "tied", { rank: 3 })],
      },
    ],
  };

  it.each<Row>([
    [
      "a tie for the last flag goes to a second round",
      { flagPlaces: 2 },
      ["yyyyyy", "yyyyyn", "yyyyyn"],
      [won(1), secondRound(2), secondRound(2)],
    ],
    [
      "there the most support wins, and the ranks go on",
      second,
      ["------", "ynnnnn", "nyynnn"],
      [outranked(3), won(2)],
    ],
    [
      "older second rounds rank from 1",
      { ...second, rules: older },
      ["------", "ynnnnn", "nyynnn"],
      [outranked(2), won(1)],
    ],
    [
      "a tie that remains is left to the leader",
      second,
      ["------", "yyynnn", "nnnyyy"],
      [leftToChair(2), leftToChair(2)],
    ],
    [
      "a regulation's third round follows the second",
      third,
      ["------", "------", "yyyynn", "nnnnyy"],
      [won(3), outranked(4)],
    ],
  ])("%s", expectOutcomes);

  it("states the workers of a tie that the share of women settled", () => {
    const workers = { all: 10, women: 7 };
    const candidates = [aCandidate(1), aCandidate(2, { workers })];
    const [loser, winner] = tally({ flagPlaces: 1, candidates }, ["yyyyyy", "yyyyyy"]).candidates;
    expect(winner).toMatchObject({ outcome: "chosen", why: "women-first", workers });
    expect(loser).toMatchObject({ outcome: "not-chosen", why: "women-first" });
    expect(loser).not.toHaveProperty("workers");
  });
});

describe("Blocs", () => {
  const bloc = { flagPlaces: 1, meritPlaces: 1, rules: { FLAG_VCA: rules["a bloc"] } };
  const scored = [90, 95].map((appraisedScore, index) => aCandidate(index + 1, { appraisedScore }));
  const runnerUp = (rank: number) => `${won(rank)}, runner-up`;

  it.each<Row>([
    [
      "the first gets the flag and the next a certificate",
      bloc,
      ["yyyyyy", "yyyyyn", "yyyynn"],
      [won(1), runnerUp(2), outranked(3)],
    ],
    [
      "without a flag, the first gets a certificate",
      { ...bloc, flagPlaces: 0 },
      ["yyyyyy", "yyyyyn"],
      [runnerUp(1), outranked(2)],
    ],
    ["the higher score wins a tie", { ...bloc, candidates: scored }, ["yyyyyy", "yyyyyy"], [runnerUp(2), won(1)]],
    [
      "the runner-up keeps its certificate while the winner is on hold",
      { ...bloc, onHold: [1] },
      ["yyyyyy", "yyyyyn"],
      ["waiting: frozen, rank 1", runnerUp(2)],
    ],
    ["a tie has no second round", bloc, ["yyyyyy", "yyyyyy"], [leftToChair(1), leftToChair(1)]],
    [
      "the next moves up if the winner withdraws",
      { ...bloc, gone: [1] },
      ["yyyyyy", "yyyyyn"],
      ["not-chosen: withdrawn", won(1)],
    ],
    [
      "a nominee on hold is no runner-up",
      { ...bloc, onHold: [2] },
      ["yyyyyy", "yyyyyn"],
      [won(1), "waiting: frozen, rank 2"],
    ],
  ])("%s", expectOutcomes);
});

describe("During a session", () => {
  const held = { flagPlaces: 1, onHold: [1] };
  const older = { FLAG_VCA: rules["a cluster of data format 10"] };
  const afterHeldWinner = { flagPlaces: 2, results: [aRound(1, ["won, but on hold", "tied", "tied"])] };
  const frozen = "waiting: frozen";

  it.each<Row>([
    [
      "a withdrawn nominee cannot win, even if it is on hold too",
      { ...held, gone: [1] },
      ["yyyyyy", "yyyyyn"],
      ["not-chosen: withdrawn", won(1)],
    ],
    [
      "a flag that a nominee on hold wins outright stays free",
      held,
      ["yyyyyy", "yyyyyn"],
      [`${frozen}, rank 1`, outranked(2)],
    ],
    ["that free flag still returns a dossier", held, ["yyyyyy", "rrnnnn"], [`${frozen}, rank 1`, returned]],
    ["a nominee on hold drops out of a tie", held, ["yyyyyy", "yyyyyy"], [frozen, won(1)]],
    ["it is neither rejected nor returned", { ...held, onHold: [1, 2] }, ["nnnnnn", "rrrrrr"], [frozen, frozen]],
    ["in data format 10 it keeps no flag", { ...held, rules: older }, ["yyyyyy", "yyyyyn"], [frozen, won(1)]],
    [
      "a flag that the first round kept free returns a dossier in the second",
      { ...afterHeldWinner, round: 2 },
      ["------", "rrrrrr", "yyyyyy"],
      [returned, won(2)],
    ],
    ["a damaged box decides nothing", { damaged: true }, ["yyyyyy"], ["waiting: ballots-damaged"]],
  ])("%s", expectOutcomes);
});
