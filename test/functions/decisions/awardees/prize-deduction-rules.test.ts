import { expect, it } from "vitest";
import {
  findPrizeDeduction,
  listRivalDecisionIds,
  listRivalTitles,
} from "#functions/decisions/awardees/prize-deductions.rules.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";

const awardee = { nominee: { kind: "individual" } } as Awardee;
const [monday, tuesday] = ["2026-11-09T03:00:00.000Z", "2026-11-10T03:00:00.000Z"];

const aList = (dong: number, number?: number, publishedAt?: string) =>
  ({ number, publishedAt, legalTerms: { prizeDong: { individual: dong } } }) as NumberedDecision;

const deduct = (list: Decision, ...rivals: NumberedDecision[]) => findPrizeDeduction(list, awardee, rivals)?.dong;

it("makes three lists add up to their highest prize, in any order of numbers and publication", () => {
  const prizes = [0, 1, 2];
  const moments = [monday, tuesday, undefined];
  const triples = <Item>(items: Item[]) => items.flatMap((a) => items.flatMap((b) => items.map((c) => [a, b, c])));

  for (const amounts of triples(prizes)) {
    for (const published of triples(moments)) {
      const lists = amounts.map((dong, index) => aList(dong, index + 1, published[index]));
      const paid = lists.map((list, index) => amounts[index]! - (deduct(list, ...lists.toSpliced(index, 1)) ?? 0));
      expect(paid[0]! + paid[1]! + paid[2]!).toBe(Math.max(...amounts));
    }
  }
});

it.each([
  ["published later, although its number is lower", aList(5, 1, tuesday), aList(2, 2, monday)],
  ["with the higher number, of two published together", aList(5, 2, monday), aList(2, 1, monday)],
  ["that is not yet published", aList(5, 1), aList(2, 2, tuesday)],
  ["that has no number yet", aList(5), aList(2, 1)],
])("deducts in the list %s", (_which, later, earlier) => {
  expect([deduct(later, earlier), deduct(earlier, later)]).toEqual([2, undefined]);
});

it("takes as rivals only other decisions' standing titles of the same year", () => {
  const held = (decisionId: string, fields: Partial<PastAward> = {}) =>
    ({ award: "WORKER_ADV", year: 2026, dossier: { decisionId }, ...fields }) as PastAward;
  const history = [
    held("rival"),
    held("own"),
    held("earlier", { year: 2025 }),
    held("revoked", { revokedBy: "02/QĐ-LMHTXVN" }),
    held("sector", { award: "FIGHTER_SECTOR" }),
    held("merit", { award: "MERIT_CHAIR" }),
    held("foreign", { award: "Giấy khen của xã" }),
    held("entered", { dossier: undefined }),
  ];
  expect(listRivalDecisionIds({ id: "own", year: 2026 } as Decision, history)).toEqual(["rival"]);
});

it("looks for a person's rivals among the titles of people", () => {
  expect(listRivalTitles([awardee])).toEqual(["FIGHTER_BASE", "WORKER_ADV"]);
});

it("states no deduction for an earlier title without a prize", () => {
  expect(deduct(aList(5, 2, tuesday), aList(0, 1, monday))).toBeUndefined();
});
