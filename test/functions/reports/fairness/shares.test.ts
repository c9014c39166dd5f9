import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { awardHistory, standing } from "../../../../schemas/rules/award-history.rules.ts";
import { provinces } from "../../../../functions/reports/fairness/provinces.rules.ts";
import { exceeds, percentOf, shares } from "../../../../functions/reports/fairness/shares.rules.ts";
import { sumsChanged, sumsOf } from "../../../../schemas/rules/fairness-sums.rules.ts";
import { cooperativeShare } from "../../../../schemas/catalogue/fairness-rules.ts";
import type { Ending, Nominated } from "../../../../schemas/nomination.ts";
import { anId } from "../../../support/a-session.ts";

describe("whole percent", () => {
  it.each([
    [0, 0, undefined, undefined],
    [7, 10, 70, false],
    [71, 100, 71, true],
    [701, 1000, 70, true],
    [1, 3, 33, false],
    [2, 3, 67, false],
    [1, 200, 1, false],
    [1, 201, 0, false],
    [3, 3, 100, true],
  ])("%i of %i is %s, more than 70 %%: %s", (count, of, percent, more) => {
    expect(percentOf({ count, of })).toBe(percent);
    expect(exceeds({ count, of }, cooperativeShare)).toBe(more);
  });
});

const someone = fc.record({
  firstTime: fc.boolean(),
  cooperative: fc.boolean(),
  ending: fc.constantFrom<Ending | undefined>(undefined, "decided", "rejected"),
  allianceId: fc.constantFrom("lm-kon-tum", "lm-gia-lai"),
});

type Someone = NonNullable<Nominated["standing"]> & Pick<Nominated, "allianceId" | "ending">;

const sent = ({ firstTime, cooperative, ending, allianceId }: Someone, at: number): Nominated => ({
  id: anId("n", at),
  seasonId: "nam-2022",
  award: "FLAG_VCA",
  allianceId,
  province: "Kon Tum",
  nominee: { kind: "collective", name: "HTX", organisationId: "htx" },
  standing: { firstTime, cooperative },
  ...(ending && { ending }),
});

describe("shares", () => {
  it("of the chosen and of the others add up to those of all", () => {
    fc.assert(
      fc.property(fc.array(someone), (all) => {
        const nominated = all.map(sent);
        const whole = shares(sumsOf(nominated));
        const chosen = nominated.filter(({ ending }) => ending === "decided");
        const count = (of: readonly Nominated[], what: "cooperative" | "firstTime") => ({
          count: of.filter(({ standing }) => standing?.[what]).length,
          of: of.length,
        });
        for (const what of ["firstTime", "cooperative"] as const) {
          expect(whole[what]).toEqual({
            nominated: count(nominated, what),
            chosen: count(chosen, what),
          });
        }
      }),
    );
  });

  it("come out the same when sums follow each change, as when all is counted at the end", () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(someone, someone)), (all) => {
        const changes = all.flatMap(([before, after], at) => {
          const first = sent(before, at);
          return [...sumsChanged(undefined, first), ...sumsChanged(first, sent(after, at))];
        });
        const end = all.map(([, after], at) => sent(after, at));
        expect(shares(changes)).toEqual(shares(sumsOf(end)));
      }),
    );
  });
});

const award = (year: number, nominee = "HTX Pô Kô", code = "MERIT_BCH") => ({
  organisationId: "htx",
  award: code,
  nominee,
  year,
});

describe("the first time", () => {
  const unit = { kind: "collective" as const, name: "HTX Pô Kô" };
  const person = { kind: "individual" as const, name: "Y Lan" };
  it.each([
    ["nothing on record", unit, [], true],
    ["an award of an earlier year", unit, [award(2020)], false],
    ["one of the same year, which this may be", unit, [award(2022)], true],
    ["one that is too long ago", unit, [award(2011)], true],
    ["one of ten years ago", unit, [award(2012)], false],
    ["one of a person in it", unit, [award(2020, "Y Lan", "MEDAL_COOP")], true],
    ["one of the unit, for its person", person, [award(2020)], true],
    ["one of this person, typed otherwise", person, [award(2020, "y lan ", "MEDAL_COOP")], false],
  ])("%s", (_, nominee, awards, first) => {
    const history = awardHistory(nominee, awards, ["HTX Pô Kô"]);
    expect(standing(history, 2022, undefined).firstTime).toBe(first);
  });
});

describe("a cooperative", () => {
  it.each([
    ["cooperative", true],
    ["cooperative-union", true],
    ["credit-fund", true],
    ["provincial-alliance", false],
    ["unit", false],
    ["national-alliance", false],
  ] as const)("is a %s: %s", (kind, cooperative) => {
    expect(standing([], 2022, { kind }).cooperative).toBe(cooperative);
  });
});

describe("provinces", () => {
  const lines = ["a", "b", "c", "d"].map((id) => ({ id, province: id.toUpperCase(), joined: [] }));
  const sent = (member: string | undefined, ended = 1) => ({ member, nominated: 1, ended });

  it("are sorted by what became of them", () => {
    const found = provinces(
      lines,
      [sent("a"), sent("b"), sent("b", 0), sent("c", 0), sent(undefined)],
      [{ member: "a" }],
    );
    expect(found.neverChosen.map(({ id, nominated, ended }) => [id, nominated, ended])).toEqual([
      ["b", 2, 1],
    ]);
    expect(found.neverNominated.map(({ id }) => id)).toEqual(["d"]);
    expect(found.others.map(({ id, won }) => [id, won])).toEqual([
      ["a", 1],
      ["c", 0],
    ]);
  });
});
