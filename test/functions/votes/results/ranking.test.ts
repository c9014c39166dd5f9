// The expected values come from functions/votes/README.md. Each title names its section.

import { describe, expect, it } from "vitest";
import { allocatePlaces, toContender } from "#functions/votes/results/ranking.rules.ts";
import type { VoteRule } from "#schemas/votes/vote-rule.ts";
import { rules } from "#test/support/vote-rules.ts";

/** A nominee's agreeing votes out of its ballots, its appraised score, and its workers' percentage of women. */
type Nominee = { agree: number; of?: number; score?: number; women?: number; isOnHold?: true };
type Row = [string, Nominee[], string[]];

/** Returns each nominee's rank and place, such as "1 taken", or "none". */
function allocate(nominees: readonly Nominee[], flags: number, places = flags, rule: VoteRule = rules["a bloc"]) {
  const contenders = nominees.map(({ agree, of = 6, score, women }, index) => {
    const workers = women === undefined ? undefined : { all: 200, women: women * 2 };
    return toContender({ nominationId: String(index), appraisedScore: score, workers }, rule, { agree, cast: of });
  });
  const onHold = nominees.flatMap(({ isOnHold }, index) => (isOnHold ? [String(index)] : []));
  const placements = allocatePlaces(contenders, { flags, places }, new Set(onHold));
  return contenders.map(({ nominationId }) => {
    const placement = placements.get(nominationId);
    return placement ? `${placement.rank} ${placement.place}${placement.byLaw ? " by law" : ""}` : "none";
  });
}

const [six, five, four] = [{ agree: 6 }, { agree: 5 }, { agree: 4 }];
const women = (nominee: Nominee, count = 70): Nominee => ({ ...nominee, women: count });
const scored = (nominee: Nominee, score: number): Nominee => ({ ...nominee, score });
const held = (nominee: Nominee): Nominee => ({ ...nominee, isOnHold: true });

describe("Limited places", () => {
  it.each<Row>([
    ["more support wins", [four, six, five], ["3 beyond", "1 taken", "2 beyond"]],
    ["4 of 4 beats 5 of 6", [five, { agree: 4, of: 4 }], ["2 beyond", "1 taken"]],
    [
      "10 of 11 equals 11 of 12",
      [
        { agree: 10, of: 11 },
        { agree: 11, of: 12 },
      ],
      ["1 tied", "1 tied"],
    ],
    ["equals behind the winner are not tied for a place", [six, five, five], ["1 taken", "2 beyond", "2 beyond"]],
  ])("with one flag, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 1)).toEqual(expected);
  });

  it.each<Row>([
    ["two equals both win", [six, six, five], ["1 taken", "1 taken", "3 beyond"]],
    ["two equals tie for the second", [six, five, five, four], ["1 taken", "2 tied", "2 tied", "4 beyond"]],
  ])("with two flags, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 2)).toEqual(expected);
  });

  it("a vote of data format 10 still ranks by agreeing votes", () => {
    const nominees = [five, { agree: 4, of: 4 }];
    expect(allocate(nominees, 1, 1, rules["a cluster of data format 10"])).toEqual(["1 taken", "2 beyond"]);
  });
});

describe("Ties", () => {
  it.each<Row>([
    ["the higher score wins", [scored(six, 90), scored(six, 91)], ["2 beyond", "1 taken"]],
    ["any score beats none", [six, scored(six, 0)], ["2 beyond", "1 taken"]],
    ["equal scores tie", [scored(six, 90), scored(six, 90)], ["1 tied", "1 tied"]],
    ["votes come before the score", [scored(six, 60), scored(five, 99)], ["1 taken", "2 beyond"]],
    ["the score comes before women", [scored(six, 91), women(scored(six, 90))], ["1 taken", "2 beyond"]],
    ["70% women win (Nghị định 152/2025, 4)", [six, women(six)], ["2 beyond by law", "1 taken by law"]],
    ["more than 70% win", [women(six, 69), women(six, 100)], ["2 beyond by law", "1 taken by law"]],
    ["69.5% women do not", [six, women(six, 69.5)], ["1 tied", "1 tied"]],
    ["two with 70% or more still tie", [women(six), women(six, 90)], ["1 tied", "1 tied"]],
    [
      "those two leave a third out",
      [women(six), women(six), six],
      ["1 tied by law", "1 tied by law", "3 beyond by law"],
    ],
    ["votes come before women", [six, women(five)], ["1 taken", "2 beyond"]],
  ])("for one flag, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 1)).toEqual(expected);
  });

  it.each<Row>([
    ["the preference is not needed if both win", [six, women(six)], ["1 taken", "1 taken"]],
    ["women take one and the others tie", [six, six, women(six)], ["2 tied by law", "2 tied by law", "1 taken by law"]],
    ["women take the second", [six, five, women(five)], ["1 taken", "3 beyond by law", "2 taken by law"]],
  ])("for two flags, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 2)).toEqual(expected);
  });

  it.each<[string, VoteRule, Nominee[]]>([
    ["women have no preference before 01/7/2025", rules["a cluster on 30/6/2025"], [six, women(six)]],
    ["a regulation can leave out the score", { ...rules["a bloc"], ties: "votes-only" }, [six, scored(six, 91)]],
  ])("%s", (_case, rule, nominees) => {
    expect(allocate(nominees, 1, 1, rule)).toEqual(["1 tied", "1 tied"]);
  });
});

describe("During a session: a nominee on hold", () => {
  it.each<Row>([
    ["keeps free the flag that it won outright", [held(six), five], ["1 taken", "2 beyond"]],
    ["gets no rank behind the winner", [six, held(five)], ["1 taken", "none"]],
    ["drops out of a tie", [held(six), six], ["none", "1 taken"]],
    ["leaves two others tied", [held(six), six, six], ["none", "1 tied", "1 tied"]],
    ["helps nobody below the tie", [held(six), held(six), five], ["none", "none", "3 beyond"]],
  ])("with one flag, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 1)).toEqual(expected);
  });

  it.each<Row>([
    ["keeps its flag while others tie for the second", [held(six), five, five], ["1 taken", "2 tied", "2 tied"]],
    ["keeps its flag beside an equal winner", [held(six), six, five], ["1 taken", "1 taken", "3 beyond"]],
    [
      "takes part in a tie that women settle",
      [held(women(six)), women(six), six],
      ["1 taken by law", "1 taken by law", "3 beyond by law"],
    ],
    ["does not change an equal loser's rank", [six, six, held(five), five], ["1 taken", "1 taken", "none", "3 beyond"]],
  ])("with two flags, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 2)).toEqual(expected);
  });

  it("keeps the flag that it won by the preference for women", () => {
    expect(allocate([held(women(six)), six], 1)).toEqual(["1 taken by law", "2 beyond by law"]);
  });
});

describe("Blocs", () => {
  it.each<Row>([
    [
      "the next in rank get certificates",
      [six, five, four, { agree: 3 }],
      ["1 taken", "2 runner-up", "3 runner-up", "4 beyond"],
    ],
    ["two equals share the certificates", [six, five, five], ["1 taken", "2 runner-up", "2 runner-up"]],
    ["two equals tie for the flag, although both get a place", [six, six, five], ["1 tied", "1 tied", "3 runner-up"]],
    [
      "two equals tie for the last certificate",
      [six, five, four, four],
      ["1 taken", "2 runner-up", "3 tied", "3 tied"],
    ],
    ["women get the flag, and their equal a certificate", [six, women(six)], ["2 runner-up by law", "1 taken by law"]],
    [
      "a nominee on hold keeps its certificate free",
      [six, held(five), four],
      ["1 taken", "2 runner-up", "3 runner-up"],
    ],
  ])("with one flag and two certificates, %s", (_case, nominees, expected) => {
    expect(allocate(nominees, 1, 3)).toEqual(expected);
  });
});
