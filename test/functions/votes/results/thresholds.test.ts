// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import {
  computePassRequirement,
  countVotes,
  isFailedBySilence,
  requiredQuorum,
  roundQuorum,
  votesNeeded,
} from "#functions/votes/results/thresholds.rules.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { aRound } from "#test/support/a-result.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { ruleDay, type RuleName, rules, toAnswers } from "#test/support/vote-rules.ts";

/** The first members are recused from nominee 1. */
const anElectorate = (members: number, recused: number) =>
  Array.from({ length: members }, (_, index) => aVoter(index + 1, index < recused ? [1] : []));

/** Counts nominee 1 from one letter per member. An `x` is recused, and a `-` casts no ballot. */
function count(rule: RuleName, votes: string, round?: number) {
  const electorate = anElectorate(votes.length, votes.split("x").length - 1);
  return countVotes(aCandidate(1), electorate, [...toAnswers(votes), ...toAnswers("ynra", 2)], rules[rule], round);
}

describe("Required shares", () => {
  const sizes = [1, 5, 7, 9, 10, 11, 14, 15, 19, 21, 25];

  it.each<[string, VoteRule["passing"], number[]]>([
    ["90% (Nghị định 98/2023, 30(7))", { percent: 90 }, [1, 5, 7, 9, 9, 10, 13, 14, 18, 19, 23]],
    ["80% (the same article)", { percent: 80 }, [1, 4, 6, 8, 8, 9, 12, 12, 16, 17, 20]],
    ["two thirds", { parts: 2, of: 3 }, [1, 4, 5, 6, 7, 8, 10, 10, 13, 14, 17]],
    ["more than half", "majority", [1, 3, 4, 5, 6, 6, 8, 8, 10, 11, 13]],
    ["half", { parts: 1, of: 2 }, [1, 3, 4, 5, 5, 6, 7, 8, 10, 11, 13]],
  ])("%s is rounded up to whole votes", (_share, passing, needed) => {
    expect(sizes.map((members) => votesNeeded(passing, members))).toEqual(needed);
  });

  it.each<[RuleName, string, string, number, number, boolean]>([
    // rule, case, votes, basis, needed, passes
    ["the council on a title", "10 of 11 pass", "yyyyyyyyyyn", 11, 10, true],
    ["the council on a title", "9 of 11 fail", "yyyyyyyyynn", 11, 10, false],
    ["the council on a flag", "recused members count among all members", "xxyyyyyyyyn", 11, 9, false],
    ["the council on a certificate", "recused members do not count", "xxyyynn", 5, 3, true],
    ["the council on a certificate", "exactly half fails", "yyynnn", 6, 4, false],
    ["a cluster", "exactly two thirds pass", "yyyynn", 6, 4, true],
    ["a cluster", "an abstention counts against", "yyyaaa", 6, 4, false],
    ["a cluster", "a silent member counts against", "yyy---", 6, 4, false],
    ["a cluster with too few flags", "half of the ballots cast pass", "xyynn--", 4, 2, true],
    ["a cluster with too few flags", "less than half fail", "xyynna-", 5, 3, false],
    ["a cluster with too few flags", "nobody passes without a ballot", "x----", 0, 0, false],
  ])("in %s, %s", (rule, _case, votes, basis, needed, passed) => {
    expect(count(rule, votes)).toMatchObject({ basis, needed, passed });
  });

  it("counts each member once", () => {
    expect(count("a cluster", "xxyyyynnnrra-----")).toMatchObject({
      members: 17,
      recused: 2,
      agree: 4,
      disagree: 3,
      returned: 2,
      abstain: 1,
      absent: 5,
    });
  });

  it("counts nobody as absent if a damaged box has more ballots than members", () => {
    expect(countVotes(aCandidate(1), anElectorate(3, 0), toAnswers("yyyy"), rules["a cluster"]).absent).toBe(0);
  });

  it.each([
    ["yyy-", true],
    ["y---", true],
    ["aaaa", true],
    ["yyyn", false],
    ["----", false],
  ])("%s is unanimous: %s", (votes, unanimous) => {
    expect(count("a cluster", votes).unanimous).toBe(unanimous);
  });

  it.each<[RuleName, number, number, number, number, boolean]>([
    // rule, members, recused, basis, needed, can pass
    ["the council on a title", 11, 1, 11, 10, true],
    ["the council on a title", 11, 2, 11, 10, false],
    ["a cluster", 7, 1, 6, 4, true],
    ["a cluster with too few flags", 7, 1, 6, 3, true],
  ])(
    "before %s of %i with %i recused votes, its needs are known",
    (rule, members, recused, basis, needed, passable) => {
      const requirement = computePassRequirement(aCandidate(1), anElectorate(members, recused), rules[rule]);
      expect(requirement).toEqual({ mayVote: members - recused, recused, basis, needed, passable });
    },
  );
});

describe("Required shares: the quorum", () => {
  /** Everybody may vote on nominee 2, so everybody is invited. */
  function findQuorum(rule: VoteRule, members: number, recused: number, round = 1): number {
    const overrides = { electorate: anElectorate(members, recused), results: [aRound(1, ["tied", "tied"])] };
    return roundQuorum(aSession({}, { ...overrides, rules: { FLAG_VCA: rule } }), round, ruleDay);
  }

  it("is two thirds of the members, rounded up", () => {
    const quorums = [1, 3, 4, 5, 15, 16].map((members) => requiredQuorum(rules["the council on a flag"], members));
    expect(quorums).toEqual([1, 2, 3, 4, 10, 11]);
  });

  it.each<[RuleName, number, number, number, string]>([
    ["the council on a title", 15, 1, 10, "it never rises"],
    ["a cluster", 6, 0, 4, "four unanimous ballots pass"],
    ["a cluster", 6, 1, 5, "4 of 5 must agree, and the recused member may be among those who vote"],
    ["a cluster", 12, 2, 9, "7 of 10 must agree, beside the two"],
    ["a cluster", 3, 0, 3, "each nominee needs three ballots"],
    ["a cluster", 4, 1, 4, "each nominee needs three ballots, beside the recused member's"],
    ["a cluster", 3, 1, 3, "the other nominee needs three ballots"],
    ["a cluster with too few flags", 9, 1, 6, "it is never under two thirds"],
    ["a cluster with too few flags", 5, 2, 5, "each nominee needs three ballots, beside the two"],
    ["a cluster of data format 10", 6, 1, 4, "a vote keeps the rules with which it opened"],
  ])("in %s of %i with %i recused is %i, because %s", (rule, members, recused, quorum) => {
    expect(findQuorum(rules[rule], members, recused)).toBe(quorum);
  });

  it("rises further if a regulation counts the recused but not the silent", () => {
    // Four agreeing ballots are two thirds of themselves and the two recused members.
    expect(findQuorum({ ...rules["a cluster"], basis: "all-members", absent: "left-out" }, 7, 2)).toBe(6);
  });

  it("rises only for secrecy in a second round", () => {
    expect(findQuorum(rules["a cluster"], 6, 1, 2)).toBe(4);
  });
});

describe("Ties: the votes that pass a nominee", () => {
  it.each<[RuleName, number, number]>([
    ["a cluster", 1, 4],
    ["a cluster", 2, 1],
    ["a cluster of data format 10", 2, 4],
  ])("in %s of six, round %i needs %i", (rule, round, needed) => {
    expect(count(rule, "ynnnnn", round).needed).toBe(needed);
  });
});

describe("A nominee who does not pass", () => {
  it.each<[RuleName, string, string, boolean]>([
    ["a cluster", "a third asks", "rrnnnn", true],
    ["a cluster", "less than a third asks", "rrnnnnn", false],
    ["a cluster", "a third of those who may vote asks", "xrrnnnn", true],
    ["the council on a flag", "less than a third of all members asks", "xrrnnnn", false],
    ["a cluster with too few flags", "a third of the ballots cast asks", "rrnnnn--", true],
    ["a cluster with too few flags", "nobody votes", "----", false],
    ["the council on a flag", "8 agree and 3 ask, where 9 pass", "yyyyyyyyrrr", true],
    ["the council on a flag", "8 agree and 1 asks, where 9 pass", "yyyyyyyyrnn", true],
    ["the council on a flag", "7 agree and 1 asks, where 9 pass", "yyyyyyyrnnn", false],
    ["the council of data format 12", "9 agree and 1 asks, where 10 pass", "yyyyyyyyyrn", false],
  ])("in %s, if %s (%s), it is returned: %s", (rule, _case, votes, isReturned) => {
    expect(count(rule, votes).shouldReturn).toBe(isReturned);
  });

  it.each<[RuleName, string, string, boolean]>([
    ["the council on a title", "9 agree and 2 do not vote", "yyyyyyyyy--", true],
    ["the council on a title", "8 agree, 1 asks for a return and 2 do not vote", "yyyyyyyyr--", true],
    ["the council on a title", "one disagrees, which is more than a tenth of the ballots", "yyyyyyyyn--", false],
    ["the council on a title", "one abstains, which counts alike", "yyyyyyyya--", false],
    ["the council on a certificate", "the ballots cast are evenly split", "yyyynnnn---", false],
    ["the council on a title", "the ballots have exactly the share", "yyyyyyyyyn-", true],
    ["the council on a title", "the silent member would just pass it", "xyyyyyyyyy-", true],
    ["the council on a title", "the silent member would not pass it", "xxyyyyyyyy-", false],
  ])("in %s, if %s (%s), only silence failed it: %s", (rule, _case, votes, isSilence) => {
    expect(isFailedBySilence(count(rule, votes), rules[rule])).toBe(isSilence);
  });
});
