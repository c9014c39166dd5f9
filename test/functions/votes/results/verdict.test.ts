// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import type { Placement } from "#functions/votes/results/ranking.rules.ts";
import { countVotes } from "#functions/votes/results/thresholds.rules.ts";
import {
  isPoolFilled,
  preliminaryVerdict,
  type Verdict,
  verdictOnFailed,
  verdictOnPassed,
} from "#functions/votes/results/verdict.rules.ts";
import { aCandidate, anId, aVoter } from "#test/support/a-session.ts";
import { type RuleName, rules, toAnswers } from "#test/support/vote-rules.ts";

/** Counts one letter per member. An `x` is recused, and a `-` casts no ballot. */
function count(rule: RuleName, votes: string) {
  const electorate = Array.from(votes, (letter, index) => aVoter(index + 1, letter === "x" ? [1] : []));
  return countVotes(aCandidate(1), electorate, toAnswers(votes), rules[rule]);
}

const toText = (verdict: Verdict | undefined) => verdict && `${verdict.outcome}: ${verdict.why}`;

describe("During a session: the first of these that fits decides, whatever the votes", () => {
  it.each<[string[], string, string | undefined]>([
    [["withdrawn", "damaged box", "on hold", "too few ballots"], "xxx", "not-chosen: withdrawn"],
    [["damaged box", "on hold", "too few ballots"], "xxx", "waiting: ballots-damaged"],
    [["on hold", "too few ballots"], "xxx", "waiting: frozen"],
    [["too few ballots"], "xxx", "waiting: nobody-may-vote"],
    [["too few ballots"], "xxy", "waiting: no-quorum"],
    [[], "yyy", undefined],
  ])("%j with the votes %s gives %s", (facts, votes, expected) => {
    const toIds = (fact: string) => new Set([anId("n", facts.includes(fact) ? 1 : 2)]);
    const exclusions = { gone: toIds("withdrawn"), frozen: toIds("on hold"), damaged: facts.includes("damaged box") };
    const hasBallots = !facts.includes("too few ballots");
    expect(toText(preliminaryVerdict(aCandidate(1), count("a cluster", votes), exclusions, hasBallots))).toBe(expected);
  });
});

describe("Limited places, and Ties: a nominee who passes", () => {
  it("is chosen if its award has no limit", () => {
    expect(toText(verdictOnPassed(undefined, true))).toBe("chosen: passed");
  });

  it.each<[Placement["place"], boolean, boolean, string]>([
    ["taken", false, true, "chosen: passed"],
    ["taken", true, true, "chosen: women-first"],
    ["runner-up", false, false, "chosen: passed"],
    ["beyond", false, true, "not-chosen: beyond-quota"],
    ["beyond", true, true, "not-chosen: women-first"],
    ["tied", false, true, "second-round: tie-at-last-place"],
    ["tied", true, true, "second-round: tie-at-last-place"],
    ["tied", false, false, "not-chosen: tie-at-last-place"],
  ])("and is %s (by law: %s, another round: %s) is %s", (place, byLaw, hasAnotherRound, expected) => {
    expect(toText(verdictOnPassed({ rank: 1, place, byLaw }, hasAnotherRound))).toBe(expected);
  });
});

describe("A nominee who does not pass", () => {
  const returned = "returned: asked-to-supplement";
  const rejected = "not-chosen: below-threshold";

  it.each<[RuleName, string, string, boolean, string]>([
    // rule, case, votes, a place is free, verdict
    ["a cluster", "is returned if a third ask", "rrnnnn", true, returned],
    ["a cluster", "is not returned if others won every place", "rrnnnn", false, "not-chosen: no-place-left"],
    ["a cluster of data format 10", "is returned even then", "rrnnnn", false, returned],
    ["the council on a flag", "is returned with 8 agreements and 3 returns", "yyyyyyyyrrr", true, returned],
    ["the council on a title", "is returned rather than left waiting", "yyyyyyyyyr-", true, returned],
    ["the council on a title", "waits if 9 agree and 2 do not vote", "yyyyyyyyy--", true, "waiting: no-quorum"],
    ["the council on a title", "does not wait without a free place", "yyyyyyyyy--", false, rejected],
    ["the council of data format 12", "does not wait", "yyyyyyyyy--", true, rejected],
    ["a cluster", "does not wait for silent members", "yyyn--", true, rejected],
    ["the council on a title", "is not chosen if 9 agree and 2 disagree", "yyyyyyyyynn", true, rejected],
  ])("in %s %s", (rule, _case, votes, hasFreePlace, expected) => {
    const body = rule.includes("council") ? "council" : "cluster";
    expect(toText(verdictOnFailed(count(rule, votes), rules[rule], body, hasFreePlace))).toBe(expected);
  });

  it.each<[string, Record<string, Placement["place"]>, number, boolean]>([
    // case, placements, places that an earlier round kept, filled
    ["two win", { a: "taken", b: "taken" }, 0, true],
    ["one wins and one is runner-up", { a: "taken", b: "runner-up" }, 0, true],
    ["one wins and two tie", { a: "taken", b: "tied", c: "tied" }, 0, true],
    ["only one wins", { a: "taken" }, 0, false],
    ["one wins and one is out of the running", { a: "taken", b: "beyond" }, 0, false],
    ["the second winner is of another kind", { a: "taken", other: "taken" }, 0, false],
    ["one of two winners is on hold", { a: "taken", held: "taken" }, 0, false],
    ["two win, but an earlier round kept a third place", { a: "taken", b: "taken" }, 1, false],
  ])("if %s (%j, %i kept), others have won both places: %s", (_case, places, keptPlaces, isFilled) => {
    const pool = { nominationIds: ["a", "b", "c", "held"], places: 2, keptPlaces };
    const placements = new Map(Object.entries(places).map(([id, place]) => [id, { rank: 1, place, byLaw: false }]));
    expect(isPoolFilled(pool, placements, new Set(["held"]))).toBe(isFilled);
  });
});
