// The expected values come from "One's own case" in functions/nominations/README.md.

import { describe, expect, it } from "vitest";
import { nationalAllianceId as national } from "#schemas/catalogue/national-alliance.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import {
  type Case,
  isOwnCase,
  isOwnDeskCase,
  type Judge,
  listPrincipalIds,
  mayBeOwnCase,
} from "#schemas/rules/registry/own-case.rules.ts";
import { aPerson, asStandIn, aTerm } from "#test/support/a-person.ts";

const lan = aPerson("lan", { name: "Lê Thị Lan" });
const other = "Vũ Đức Khác";

/** Lan works at the desk, and may have another role. */
const lanAs = (role?: RoleName, unit?: string): Judge => ({
  person: lan,
  seats: [aTerm("lan", "desk"), ...(role ? [aTerm("lan", role, unit)] : [])],
});
const standingInFor = (holder: Judge): Judge => ({
  person: aPerson("mai"),
  seats: [asStandIn(aTerm("mai", "desk"), "lan")],
  standsInFor: [holder],
});

const collective = (organisationId: string, ownerId = organisationId, name = "HTX Một"): Case => ({
  nominee: { kind: "collective", name, organisationId },
  ownerId,
  allianceId: organisationId === national ? national : "alliance",
});
const person = (name: string, organisationId: string, allianceId: string, correctedName?: string): Case => ({
  nominee: { kind: "individual", name, organisationId },
  correctedName,
  ownerId: organisationId,
  allianceId,
});
const staff = (name: string, correctedName?: string) => person(name, "department", national, correctedName);

describe("she may not appraise her own case, nor do the desk's other work on it", () => {
  const byAlliance = collective("cooperative", "alliance");

  it.each<[string, Case, Judge, boolean, boolean]>([
    // case, dossier, judge, bars appraising, bars the desk's other work
    ["an officer of the nominee's unit", byAlliance, lanAs("officer", "cooperative"), true, true],
    ["an officer of the nominating unit", byAlliance, lanAs("officer", "alliance"), true, true],
    ["a voter of the nominating unit", byAlliance, lanAs("cluster-voter", "alliance"), true, true],
    ["its reviewer, who is the exception", byAlliance, lanAs("reviewer", "alliance"), true, false],
    [
      "its reviewer, who is also the nominee",
      person(lan.name, "alliance", "alliance"),
      lanAs("reviewer", "alliance"),
      true,
      true,
    ],
    [
      "the reviewer of a cooperative's province",
      collective("cooperative"),
      lanAs("reviewer", "alliance"),
      false,
      false,
    ],
    ["another province's reviewer", byAlliance, lanAs("reviewer", "other-alliance"), false, false],
    ["another unit's officer", byAlliance, lanAs("officer", "other-cooperative"), false, false],
    ["the desk, on the national Alliance", collective(national), lanAs(), false, false],
    ["the national Alliance's officer, on it", collective(national), lanAs("officer", national), true, true],
    ["the nominee, in a national department", staff(lan.name), lanAs(), true, true],
    ["the nominee, with a title and without accents", staff("TS. Le Thi Lan"), lanAs(), true, true],
    ["the nominee by the corrected name", staff(other, lan.name), lanAs(), true, true],
    ["the nominee by the name before the correction", staff(lan.name, other), lanAs(), true, true],
    ["the nominee's colleague", staff(other), lanAs(), false, false],
    [
      "the namesake of a cooperative's nominee",
      person(lan.name, "cooperative", "alliance"),
      lanAs("reviewer", "alliance"),
      false,
      false,
    ],
    ["the namesake of a collective", collective(national, national, lan.name), lanAs(), false, false],
    ["the stand-in of the unit's officer", byAlliance, standingInFor(lanAs("officer", "cooperative")), true, true],
    ["the nominee's stand-in", staff(lan.name), standingInFor(lanAs()), true, true],
    ["anybody else's stand-in", byAlliance, standingInFor(lanAs()), false, false],
  ])("%s", (_case, dossier, judge, barsAppraising, barsDeskWork) => {
    expect([isOwnCase(dossier, judge), isOwnDeskCase(dossier, judge)]).toEqual([barsAppraising, barsDeskWork]);
  });
});

describe("a dossier must be read to rule out her own case", () => {
  it.each<[string, string, Judge, boolean]>([
    ["not if she only works at the desk", other, lanAs(), false],
    ["if the nominee has her name", lan.name, lanAs(), true],
    ["if she is the national Alliance's officer", other, lanAs("officer", national), true],
    ["if she has a role at another unit", other, lanAs("reviewer", "alliance"), true],
    ["if she stands in for such a person", other, standingInFor(lanAs("reviewer", "alliance")), true],
  ])("%s", (_case, name, judge, mustRead) => {
    expect(mayBeOwnCase([name, undefined], judge)).toBe(mustRead);
  });
});

describe("a stand-in shares the cases of", () => {
  it.each([
    ["the holder who named her, not of the approver", asStandIn(aTerm("mai", "desk"), "lan", "admin"), ["lan"]],
    ["no chairman, because there may be nobody else to sign", asStandIn(aTerm("mai", "chairman"), "lan"), []],
    ["nobody who appointed her in her own right", { ...aTerm("mai", "desk"), givenBy: ["admin"] }, []],
  ])("%s", (_case, term, ids) => {
    expect(listPrincipalIds([term])).toEqual(ids);
  });
});
