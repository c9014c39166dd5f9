import { expect, it } from "vitest";
import { markIfOnRecord } from "#functions/submissions/draw/repeated-names.rules.ts";
import type { PastAward } from "#schemas/registry/registry.ts";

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
  expect(markIfOnRecord(entry, { units, year: 2022, issuer: "Liên minh" }).alsoIn?.number).toBe(number);
});
