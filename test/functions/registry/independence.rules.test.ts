// The expected values come from "Independence" in functions/registry/seats/README.md.

import { describe, expect, it } from "vitest";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import {
  areIndependent,
  areOnePerson,
  holdsDecidingSeat,
  isIndependentStandIn,
} from "#schemas/rules/registry/independence.rules.ts";
import { aPerson, asStandIn, aTerm } from "#test/support/a-person.ts";

const day = "2022-10-10";
/** The first moment of that day in Vietnam. */
const at = "2022-10-09T17:00:00.000Z";

const standsInFor = (personId: string) => ({ ties: [{ personId }] });
/** An appointment or a change of address, with the last of its 30 days. */
const dependsOn = (personId: string, until = day) => ({ ties: [{ personId, until }] });

describe("the accounts of Lan and Mai, in either order", () => {
  it.each<[string, Partial<Person>, Partial<Person>, "independent" | "not independent" | "one person"]>([
    ["have nothing in common", {}, {}, "independent"],
    ["have the same name", { name: "Lê Thị Lan" }, { name: "le thi lan" }, "one person"],
    ["have the same mailbox", {}, { email: "LAN+mai@vca.example" }, "one person"],
    ["are one account, after a change of name and address", {}, { id: "lan" }, "one person"],
    ["Lan named Mai as her stand-in", {}, standsInFor("lan"), "one person"],
    ["one holder named both", standsInFor("hoa"), standsInFor("hoa"), "one person"],
    ["two holders named one each", standsInFor("hoa"), standsInFor("an"), "independent"],
    ["Lan appointed Mai, and it is the last of the 30 days", {}, dependsOn("lan"), "not independent"],
    ["it is an earlier one of them", {}, dependsOn("lan", "2022-10-11"), "not independent"],
    ["it is the day after them", {}, dependsOn("lan", "2022-10-09"), "independent"],
    ["Lan stands in for the person who appointed Mai", standsInFor("hoa"), dependsOn("hoa"), "not independent"],
    ["one person appointed both", dependsOn("hoa"), dependsOn("hoa"), "independent"],
    [
      "only one of Mai's ties is to Lan",
      {},
      { ties: [{ personId: "hoa" }, { personId: "lan", until: day }] },
      "not independent",
    ],
  ])("%s", (_case, ofLan, ofMai, expected) => {
    const [lan, mai] = [aPerson("lan", ofLan), aPerson("mai", ofMai)];
    for (const [a, b] of [
      [lan, mai],
      [mai, lan],
    ] as const) {
      expect(areIndependent(a, b, at)).toBe(expected === "independent");
      expect(areOnePerson(a, b)).toBe(expected === "one person");
    }
  });
});

describe("Mai stays independent of Lan, who gives her another role or names her as a stand-in", () => {
  const officer = aTerm("mai", "officer", "cooperative");
  const desk = aTerm("mai", "desk");
  const naming = { standIn: aPerson("mai"), namer: aPerson("lan"), day };

  it.each<[string, PersonRole[], boolean, boolean]>([
    // her roles, after another role, as a stand-in
    ["without a role", [], false, false],
    ["as an officer", [officer], false, false],
    ["as a reviewer", [officer, aTerm("mai", "reviewer", "alliance")], false, true],
    ["as a council member", [aTerm("mai", "council-member")], false, true],
    ["with a deciding role", [officer, desk], true, true],
    ["as a stand-in in a deciding role", [asStandIn(desk, "hoa")], false, false],
  ])("%s", (_case, heldTerms, afterAppointment, asNamed) => {
    expect(holdsDecidingSeat(heldTerms)).toBe(afterAppointment);
    expect(isIndependentStandIn({ ...naming, heldTerms })).toBe(asNamed);
  });

  it("not as a stand-in if she depended on Lan already", () => {
    expect(isIndependentStandIn({ ...naming, standIn: aPerson("mai", dependsOn("lan")), heldTerms: [desk] })).toBe(
      false,
    );
  });
});
