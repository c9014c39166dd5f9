import { expect, it } from "vitest";
import { markOnRecord } from "#functions/submissions/draw/repeated-names.rules.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { countNormalisations } from "#test/support/count-normalisations.ts";

const held: PastAward = {
  organisationId: "sen",
  nominee: "Lê An",
  award: "COMMENDATION",
  year: 2022,
  citation: "4/QĐ-LM, 2022-03-09",
};
const entry = { name: "Lê An", nominee: { kind: "individual", organisationId: "sen" } } as const;

it.each<[string, Partial<PastAward>[], string | undefined]>([
  ["her commendation of the year", [{}], "4/QĐ-LM"],
  ["a dated one beside an undated one", [{ citation: "9/QĐ-LM" }, {}], "4/QĐ-LM"],
  ["one of another year", [{ year: 2021 }], undefined],
  ["another award", [{ award: "MERIT_PROVINCE" }], undefined],
  ["a revoked one", [{ revokedBy: "5/QĐ-LM" }], undefined],
  ["a colleague's", [{ nominee: "Lê Ba" }], undefined],
  ["a namesake's", [{ namesake: "Thủ kho" }], undefined],
])("judges a repeat if the unit's history has %s", (_, rows, number) => {
  const units = new Map([["sen", { awards: rows.map((row) => ({ ...held, ...row })), names: ["HTX Sen"] }]]);
  expect(markOnRecord([entry], { units, year: 2022, issuer: "Liên minh" })[0]!.alsoIn?.number).toBe(number);
});

function countForPeople(length: number): number {
  const names = Array.from({ length }, (_, index) => `Lê Văn ${index}`);
  const units = new Map([["sen", { awards: names.map((nominee) => ({ ...held, nominee })), names: ["HTX Sen"] }]]);
  const entries = names.map((name) => ({ ...entry, name }));
  return countNormalisations(() => markOnRecord(entries, { units, year: 2022, issuer: "Liên minh" }));
}

it("normalises names in proportion to the people of one unit", () => {
  expect(countForPeople(100)).toBeLessThanOrEqual(10 * countForPeople(10));
});
