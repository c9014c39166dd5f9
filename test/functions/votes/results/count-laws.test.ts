// @module-tag premerge

import { describe, expect, it } from "vitest";
import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import { blocMeetingForm, toMeetingResult } from "#functions/votes/bloc-meeting/bloc-meeting.rules.ts";
import { findConferenceProblems, findDeparture } from "#functions/votes/bloc-meeting/conference.rules.ts";
import { describeResult, finalResults, findFinalTie } from "#functions/votes/results/results.rules.ts";
import { tallyRound } from "#functions/votes/results/tally.rules.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { describeRanking } from "#functions/votes/session/describe-rule.rules.ts";
import { contestedListRule } from "#schemas/catalogue/votes/vote-rules.ts";
import { compareVotesWithScores } from "#schemas/rules/votes/votes-and-scores.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { aSessionWithResults, type Vote } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";

const day = "2022-10-10";
const clusterRule = resolveVoteRule({ body: "cluster" }, "FLAG_VCA", day, []);
const blocRule = resolveVoteRule({ body: "cluster", allianceId: "lm-1" }, "FLAG_VCA", day, []);
const contestedRule = { ...clusterRule, ...contestedListRule };
const { ranking: _ranking, ...releasedRule } = clusterRule;
const regulatedRules = [{ parts: 2, of: 3 }, { percent: 75 }, "majority"].flatMap((passing) =>
  ["counted", "left-out"].flatMap((absent) =>
    ["without-recused", "all-members"].map((basis) => ({ ...clusterRule, passing, absent, basis }) as VoteRule),
  ),
);
const [yes, no] = ["agree", "disagree"];

const repeat = <T>(length: number, value: T): T[] => Array.from({ length }, () => value);
const range = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
const product = <T>(lists: readonly (readonly T[])[]): T[][] =>
  lists.reduce<T[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);
const permutations = <T>(items: readonly T[]): T[][] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, index) => permutations(items.toSpliced(index, 1)).map((rest) => [item, ...rest]));

/** Seat 1 is nominee 1's own, and so on. */
const aVote = (rule: VoteRule, seats: number, scores: readonly (number | undefined)[], more: Partial<Session> = {}) =>
  aSession(
    {},
    {
      rules: { FLAG_VCA: rule },
      flagPlaces: 1,
      electorate: range(1, seats).map((seat) => aVoter(seat, seat <= scores.length ? [seat] : [])),
      candidates: scores.map((appraisedScore, index) => aCandidate(index + 1, { appraisedScore })),
      ...more,
    },
  );

const toBallots = ({ electorate, candidates }: Session, votes: readonly Vote[]) =>
  electorate.flatMap(({ recusedFrom }, seat) => {
    const answers = candidates
      .map(({ nominationId }, index) => ({ nominationId, choice: votes[seat]?.[index] }))
      .filter(({ nominationId, choice }) => choice && !recusedFrom.includes(nominationId));
    return answers.length > 0 ? [{ answers }] : [];
  });

const count = (session: Session, votes: readonly Vote[]) =>
  tallyRound({
    session,
    round: 1,
    day,
    ballots: toBallots(session, votes),
    gone: new Set(),
  });

/** Every way in which the seats can vote on two nominees or stay silent. Other seats are interchangeable. */
function listVotes(seats: number): Vote[][] {
  const answers = [
    undefined,
    ...product([
      [yes, no],
      [yes, no],
    ]),
  ];
  const others = product(repeat(seats - 2, range(0, 4)))
    .filter((row) => row.join() === row.toSorted().join())
    .map((row) => row.map((index) => answers[index]));
  const own = [undefined, [yes, yes], [no, no]];
  return product([own, own]).flatMap((first) => others.map((rest) => [...first, ...rest]));
}

const unanimous = (seats: number, nominees: number) => repeat(seats, repeat(nominees, yes));

describe.each([
  ["cluster", clusterRule],
  ["bloc", blocRule],
  ["contested list", contestedRule],
])("a %s's ballot", (_body, rule) => {
  const cases = range(4, 7).flatMap((seats) => listVotes(seats).map((votes) => ({ seats, votes })));

  it("gives the place to the higher score if as many ballots do not agree", () => {
    const level = cases.flatMap(({ seats, votes }) => {
      const session = aVote(rule, seats, [71, 98]);
      // The first nominee may have no seat at all.
      const unrepresented = { ...session, electorate: session.electorate.slice(1) };
      return [count(session, votes), count(unrepresented, votes.slice(1))].filter(
        ({ candidates: [a, b] }) => a.rank && b.rank && a.disagree === b.disagree,
      );
    });
    expect(level.length).toBeGreaterThan(20);
    expect(level.filter(({ candidates }) => candidates[1].outcome !== "chosen")).toEqual([]);
  });

  it("ranks no nominee higher because its own seat is silent", () => {
    const gains = cases.filter(({ seats, votes }) =>
      permutations([71, 98]).some((scores) => {
        const session = aVote(rule, seats, scores);
        const [voted] = count(session, votes).candidates;
        const [silent, rival] = count(session, votes.with(0, undefined)).candidates;
        // Silence still counts against the required share, which the rival may then miss.
        return rival.rank !== undefined && silent.rank < voted.rank;
      }),
    );
    expect(gains).toEqual([]);
  });

  it("counts alike in any order of ballots and nominees", () => {
    for (const votes of product(
      repeat(4, [
        [yes, yes, yes],
        [no, yes, yes],
        [yes, yes, no],
      ]),
    )) {
      const session = aVote(rule, 4, [90, 90, 80], { flagPlaces: 2 });
      const ballots = toBallots(session, votes);
      const orders = permutations(session.candidates).map((candidates, index) => {
        const input = { session: { ...session, candidates }, round: 1, day, gone: new Set() };
        const counted = tallyRound({ ...input, ballots: permutations(ballots)[index * 4] }).candidates;
        return JSON.stringify(counted.toSorted((a, b) => a.name.localeCompare(b.name)));
      });
      expect(new Set(orders).size).toBe(1);
    }
  });
});

it("rejects nobody in a unanimous ballot with a quorum, under any regulation", () => {
  const quorate = [...regulatedRules, contestedRule].flatMap((rule) =>
    product([range(4, 7), range(1, 3)]).flatMap(([seats, nominees]) => {
      const session = aVote(rule, seats, repeat(nominees, 90), { flagPlaces: nominees });
      const rows = product<Vote>(unanimous(seats, nominees).map((vote) => [vote, undefined]));
      return rows.map((votes) => count(session, votes)).filter((result) => result.quorate);
    }),
  );
  expect(quorate.length).toBeGreaterThan(500);
  expect(quorate.filter(({ candidates }) => candidates.some(({ why }) => why !== "passed"))).toEqual([]);
});

describe("a contested list", () => {
  /** Every way in which the seats can cast one of `ballots` or stay silent. Seats without a nominee are interchangeable. */
  const listChoices = (seats: number, ballots: readonly (readonly string[])[]): Vote[][] => {
    const answers = [undefined, ...ballots];
    const nominees = ballots[0].length;
    return product(repeat(seats, range(0, ballots.length)))
      .filter((row) => row.slice(nominees).join() === row.slice(nominees).toSorted().join())
      .map((row) => row.map((index) => answers[index]));
  };

  it("passes a nominee exactly if half of the ballots cast on it agree", () => {
    const ballots = product(repeat(2, [yes, no, "return", "abstain"])).filter((one) => one.some((is) => is !== yes));
    const counted = [
      ...listChoices(4, ballots).map((votes) => count(aVote(contestedRule, 4, [71, 98]), votes)),
      ...range(4, 7).flatMap((seats) =>
        listChoices(
          seats,
          [0, 1, 2, 3].map((chosen) => [0, 1, 2].map((one) => (one === chosen ? yes : no))),
        ).map((votes) => count(aVote(contestedRule, seats, [71, 98, 80]), votes)),
      ),
    ].flatMap(({ quorate, candidates }) => (quorate ? candidates : []));
    expect(counted.length).toBeGreaterThan(10_000);
    const wrong = counted.filter(
      ({ agree, disagree, returned, abstain, rank }) =>
        (rank !== undefined) !== agree * 2 >= agree + disagree + returned + abstain,
    );
    expect(wrong).toEqual([]);
  });

  it("gives or ties the one place of two nominees if every ballot agrees to one", () => {
    const results = range(4, 8).flatMap((seats) =>
      listChoices(seats, [
        [yes, no],
        [no, yes],
      ])
        // A nominee's own seat answers only on the rival.
        .filter(([first, second]) => first?.[1] !== no && second?.[0] !== no)
        .flatMap((votes) =>
          [
            [71, 98],
            [90, 90],
          ].map((scores) => count(aVote(contestedRule, seats, scores), votes)),
        )
        .filter(({ quorate }) => quorate),
    );
    expect(results.length).toBeGreaterThan(100);
    expect(results.filter(({ candidates }) => candidates.every(({ outcome }) => outcome === "not-chosen"))).toEqual([]);
  });
});

describe("a second round that splits", () => {
  const split = [
    [no, yes],
    [yes, no],
    [yes, no],
    [no, yes],
    [yes, no],
    [no, yes],
  ];
  const play = (rule: VoteRule) =>
    aSessionWithResults(aVote(rule, 6, [undefined, undefined]), [{ votes: unanimous(6, 2) }, { votes: split }]);

  it("goes to the chair", () => {
    expect(findFinalTie(play(clusterRule))).toMatchObject({ tied: [{ agree: 3 }, { agree: 3 }], places: 1 });
  });

  it("is not described as equal votes or equal scores", () => {
    expect(describeResult(finalResults(play(clusterRule))[0], 2, "vi")).toBe(
      "Vẫn xếp ngang nhau (3/5 phiếu đồng ý) ở vị trí cuối cùng sau vòng 2.",
    );
  });

  it("rejects both in a vote that was opened under the released rule", () => {
    expect(finalResults(play(releasedRule)).map(({ why }) => why)).toEqual(["below-threshold", "below-threshold"]);
  });
});

describe("4/4 with 71 points against 3/3 with 98", () => {
  const play = (rule: VoteRule) =>
    aSessionWithResults(aVote(rule, 5, [71, 98]), [{ votes: unanimous(5, 2).with(0, undefined) }]);

  it("is level by votes in the fairness report", () => {
    expect(compareVotesWithScores(play(clusterRule))).toMatchObject([{ pairs: { all: 1, opposite: 0, level: 1 } }]);
  });
});

it.each([
  [[undefined, undefined], false],
  [[71, 98], true],
])("with the scores %j, promises that they decide: %s", (scores, isPromised) => {
  expect(describeRanking(clusterRule, aVote(clusterRule, 5, scores), "vi").includes("điểm")).toBe(isPromised);
});

describe("a conference", () => {
  const standings = [71, 98].map((appraisedScore, index) => ({ nominationId: anId("n", index + 1), appraisedScore }));
  const aRecord = (rule: VoteRule, attendance: readonly boolean[], dissent: readonly number[], winner: number) => ({
    conference: { rule, alliances: attendance.map((isPresent, seat) => ({ id: `lm-${seat}`, name: "LM", isPresent })) },
    entries: standings.map(({ nominationId }, index) => ({
      nominationId,
      allianceId: `lm-${index}`,
      agree: attendance.toSpliced(index, 1).filter(Boolean).length - dissent[index],
      ...(index === winner && { rank: 1 }),
    })),
  });
  const isAccepted = (record: ReturnType<typeof aRecord>) =>
    findConferenceProblems(record).length === 0 && findDeparture(record, standings, 1) === undefined;
  /** Returns the nominees that can be recorded as the winner without a reason, and -1 for nobody. */
  const listWinners = (rule: VoteRule, attendance: readonly boolean[], dissent: readonly number[]) =>
    [-1, 0, 1].filter((winner) => isAccepted(aRecord(rule, attendance, dissent, winner)));
  const attendances = range(4, 7).flatMap((seats) => product(repeat(seats, [true, false])));

  it("gives a unanimous vote to the higher score or decides nothing, for any absent members", () => {
    const winners = regulatedRules.flatMap((rule) => attendances.flatMap((one) => listWinners(rule, one, [0, 0])));
    expect(new Set(winners)).toEqual(new Set([1]));
  });

  it("gives equal dissent to the higher score, whether or not the other's alliance attends", () => {
    for (const isPresent of [true, false])
      expect(listWinners(clusterRule, [isPresent, ...repeat(6, true)], [1, 1])).toEqual([1]);
  });

  it("is valid without one of four alliances", () => {
    for (const absent of range(0, 3))
      expect(listWinners(clusterRule, repeat(4, true).with(absent, false), [0, 0])).toEqual([1]);
  });

  it("judges a record alike in either order of its nominees", () => {
    for (const [winner, ...dissent] of product([range(-1, 1), range(0, 2), range(0, 2)])) {
      const record = aRecord(clusterRule, [false, ...repeat(6, true)], dissent, winner);
      expect(isAccepted({ ...record, entries: record.entries.toReversed() })).toBe(isAccepted(record));
    }
  });

  it("keeps the verdict of a record under the released rule", () => {
    expect(listWinners(releasedRule, [false, true, true, true, true], [0, 0])).toEqual([0]);
  });
});

it("records a bloc meeting's ranks alike for any possible attendance and any order of nominees", () => {
  const season = { opens: "2022-01-01", flagsPerCluster: 1, meritsPerCluster: 2 };
  const entries = range(1, 3).map((number) => ({ ...aCandidate(number), visit: 2 }));
  const ranks = Object.fromEntries(entries.map(({ nominationId }, index) => [`rank-${nominationId}`, `${index + 1}`]));
  for (const [members, present] of product([range(3, 7), range(1, 7)]))
    for (const nominees of permutations(entries)) {
      const proposals = { waiting: [], earlier: [] };
      const choices = { season, members, nominees, proposals, places: { flags: 1, merits: 2 }, today: day };
      const { values } = blocMeetingForm("vi", choices).parse(
        toFormInput({ date: day, present: `${present}`, ...ranks }),
      );
      expect(values && toMeetingResult(values, choices).entries.map(({ name, rank }) => [name, rank])).toEqual(
        present <= members ? entries.map(({ name }, index) => [name, index + 1]) : undefined,
      );
    }
});
