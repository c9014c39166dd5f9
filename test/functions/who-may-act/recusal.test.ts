// The expected values come from "Appraising" and "One's own case" in functions/nominations/README.md, and from
// "Independence" in functions/registry/seats/README.md.

import { describe, expect, it } from "vitest";
import { isRecused } from "#functions/who-may-act/recusal.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aPerson, asStandIn, aTerm } from "#test/support/a-person.ts";

type Input = Parameters<typeof isRecused>[0];

const lan = aPerson("lan");
const hoa = aPerson("hoa");
const officer = aTerm("hoa", "officer", "cooperative");
const reviewer = aTerm("lan", "reviewer", "alliance");

/** Hoa is the cooperative's officer, and wrote its dossier. */
const dossier = {
  nomination: {
    nominee: { kind: "collective", name: "HTX Một", organisationId: "cooperative" },
    ownerId: "cooperative",
    allianceId: "alliance",
  },
  seats: [officer],
  participants: [{ personId: "hoa" }],
  people: [hoa],
} satisfies Partial<Input>;

describe("Lan may not appraise a dossier that she wrote, that she judged at an earlier stage, or that is her own case", () => {
  const second = (changes: object) => ({ people: [hoa, aPerson("second", changes)] });
  const secondWrote = { participants: [{ personId: "hoa" }, { personId: "second" }] };
  const secondIsOfficer = { seats: [officer, aTerm("second", "officer", "cooperative")] };

  it.each<[string, Partial<Input>, boolean, boolean]>([
    // case, facts, is recused in the province, is recused at the desk
    ["she has nothing to do with it", {}, false, false],
    ["she is the province's reviewer", { seats: [officer, reviewer] }, false, true],
    ["she is an officer of the unit", { seats: [officer, aTerm("lan", "officer", "cooperative")] }, true, true],
    [
      "her own alliance nominates",
      { nomination: { ...dossier.nomination, ownerId: "alliance" }, seats: [reviewer] },
      true,
      true,
    ],
    ["she wrote it, and has left the unit", { participants: [{ personId: "hoa" }, { personId: "lan" }] }, true, true],
    [
      "she approved it for the province",
      { participants: [{ personId: "lan", approved: "province-review" }] },
      false,
      true,
    ],
    ["an account with her name wrote it", { ...second({ name: lan.name }), ...secondWrote }, true, true],
    [
      "an account with her mailbox is the officer",
      { ...second({ email: "LAN+htx@vca.example" }), ...secondIsOfficer },
      true,
      true,
    ],
    ["her stand-in wrote it", { ...second({ ties: [{ personId: "lan" }] }), ...secondWrote }, true, true],
    [
      "somebody whom she has just appointed wrote it",
      { ...second({ ties: [{ personId: "lan", until: "2099-01-01" }] }), ...secondWrote },
      false,
      false,
    ],
    [
      "she stands in for a colleague who is the officer",
      { seats: [officer, asStandIn(aTerm("lan", "desk"), "hoa")] },
      true,
      true,
    ],
    [
      "she stands in for another colleague",
      { ...second({}), seats: [officer, asStandIn(aTerm("lan", "desk"), "second")] },
      false,
      false,
    ],
  ])("%s", (_case, facts, inProvince, atDesk) => {
    const stages = ["province-review", "appraisal"] as const;
    expect(stages.map((stage) => isRecused({ ...dossier, ...facts, stage }, lan))).toEqual([inProvince, atDesk]);
  });

  it("she is recused if her other account bears the nominee's name", () => {
    const nominee = { kind: "individual", name: "Trần Thị Mai", organisationId: "department" } as const;
    const nomination = { nominee, ownerId: "department", allianceId: nationalAllianceId };
    const facts = { ...second({ name: nominee.name, email: lan.email }), seats: [aTerm("second", "council-member")] };
    expect(isRecused({ ...dossier, ...facts, nomination, stage: "appraisal" }, lan)).toBe(true);
  });
});
