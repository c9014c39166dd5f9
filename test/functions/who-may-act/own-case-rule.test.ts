import { describe, expect, it } from "vitest";
import { findNextWriterSeat } from "#functions/platform/pure/permissions.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { type Case, isOwnCase, isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const lan = signedInAs("lan");
const holding = (...seats: [RoleName, string][]) => ({
  ...lan,
  seats: seats.map(([role, organisationId]) => ({ ...lan.seats[0]!, role, organisationId })),
});
const desk: [RoleName, string] = ["desk", nationalAllianceId];

describe("a dossier that an alliance submits for one of its cooperatives", () => {
  const dossier: Case = {
    nominee: { kind: "collective", name: "HTX Một", organisationId: "cooperative" },
    ownerId: "alliance",
    allianceId: "alliance",
  };

  it.each([
    ["reviewer", "alliance", true],
    ["officer", "alliance", true],
    ["officer", "cooperative", true],
    ["reviewer", "other-alliance", false],
    ["officer", "other-cooperative", false],
  ] as const)("is the own case of a national appraiser who is also %s of %s: %s", (role, unit, isOwn) => {
    expect(isOwnCase(dossier, holding(desk, [role, unit]))).toBe(isOwn);
  });
});

describe("a nominee who works at the national Alliance", () => {
  const named = (name: string, correctedName?: string): Case => ({
    nominee: { kind: "individual", name, organisationId: "department" },
    correctedName,
    ownerId: "department",
    allianceId: nationalAllianceId,
  });

  it.each([
    ["the submitted name is hers", named(lan.person.name), true],
    ["only the corrected name is hers", named("Vũ Đức Khác", lan.person.name), true],
    ["only the submitted name is hers", named(lan.person.name, "Vũ Đức Khác"), true],
    ["neither name is hers", named("Vũ Đức Khác", "Vũ Đức Khang"), false],
  ])("is the desk officer herself if %s", (_, dossier, isOwn) => {
    expect([isOwnCase(dossier, holding(desk)), isOwnDeskCase(dossier, holding(desk))]).toEqual([isOwn, isOwn]);
  });
});

describe.each<[RoleName, string]>([["reviewer", "alliance"], desk, ["administrator", nationalAllianceId]])(
  "the %s of the office that wrote a paper dossier",
  (...office) => {
    const dossier = {
      award: "MERIT_PROVINCE",
      ownerId: "cooperative",
      allianceId: "alliance",
      writing: { kind: "assisted", personId: "mai" },
    } as Parameters<typeof findNextWriterSeat>[1];

    it("may take it over, also as another unit's officer", () => {
      expect(findNextWriterSeat(holding(office, ["officer", "other-cooperative"]), dossier)?.role).toBe(office[0]);
    });

    it("may not take it over as an officer of its unit", () => {
      expect(findNextWriterSeat(holding(office, ["officer", "cooperative"]), dossier)).toBeUndefined();
    });
  },
);
