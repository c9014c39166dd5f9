import { expect, it } from "vitest";
import { selectRepeatedAwardees } from "#functions/decisions/restored/repeated-awardees.rules.ts";
import type { Amendment, SignedRecord } from "#schemas/decision.ts";
import { anApproval } from "../decision-fixture.ts";

const person = { name: "Lê Thị Hòa", organisationId: "htx-a" };
const award = { award: "MERIT_CHAIR", year: 2022 } as const;
const signed: SignedRecord = {
  ...award,
  decisionId: "d-lost",
  approval: anApproval("2022-11-10T03:00:00.000Z"),
  awardees: [{ ...person, nominationId: "n-1", nominee: "individual" }],
};

const draftFor = (nominationId: string, nominee = {}) => ({
  ...award,
  awardees: [
    {
      nominationId,
      nominee: { kind: "individual" as const, ...person, ...nominee },
      organisationName: "",
      province: "",
    },
  ],
});

it.each([
  ["the same dossier under a corrected name", draftFor("n-1", { name: "Lê Thị Hà" }), 1],
  ["a new dossier for the same person", draftFor("n-2", { name: "Bà LÊ THỊ HOÀ" }), 1],
  ["her colleague", draftFor("n-2", { name: "Lê Thị Hà" }), 0],
  ["her namesake in the unit", draftFor("n-2", { namesake: "Kế toán" }), 0],
  ["her namesake in another unit", draftFor("n-2", { organisationId: "htx-b" }), 0],
  ["another year", { ...draftFor("n-2"), year: 2023 }, 0],
  ["another award", { ...draftFor("n-2"), award: "FLAG_VCA" as const }, 0],
])("counts the repeated awardees for %s", (_name, draft, count) => {
  expect(selectRepeatedAwardees(draft, signed)).toHaveLength(count);
});

const amend = (to?: string) =>
  ({
    act: to === undefined ? "revoke" : "correct",
    decisionId: "d-original",
    changes: to === undefined ? [] : [{ nominationId: "n-1", part: "name", from: person.name, to }],
  }) as Amendment;

it.each([
  ["a second revocation", amend(), amend(), 1],
  ["a correction of a revoked award", amend(), amend("Hà"), 1],
  ["the same correction", amend("Hà"), amend("Hà"), 1],
  ["another correction", amend("Hà"), amend("Hoa"), 0],
  ["a revocation after a correction", amend("Hà"), amend(), 0],
  ["the award that an amendment proves", amend(), undefined, 1],
])("counts the repeated awardees for %s", (_name, lost, amends, count) => {
  expect(selectRepeatedAwardees({ ...draftFor("n-1"), amends }, { ...signed, amends: lost })).toHaveLength(count);
});

it("lets a new dossier follow a revoked award", () => {
  expect(selectRepeatedAwardees(draftFor("n-2"), { ...signed, amends: amend() })).toEqual([]);
});
