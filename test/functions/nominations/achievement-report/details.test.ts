import { describe as suite, expect, it } from "vitest";
import { applyDetailChanges } from "#functions/nominations/achievement-report/details.rules.ts";
import {
  allowsOnlyTypoInName,
  getNominationDetails,
  editableFields,
} from "#functions/nominations/dossier/editing.rules.ts";
import { aDraft } from "#test/support/a-nomination.ts";

const by = { actor: { kind: "system" }, at: "2022-10-04T02:00:00.000Z" } as const;
const formInput = {
  ...getNominationDetails(aDraft()),
  nomineeName: "HTX Pô Kô 2",
  achievements: "Tăng 20 %",
};

suite("an officer's form input", () => {
  it("is applied to a draft, with an event that lists the fields and the former name", () => {
    const changed = applyDetailChanges(aDraft(), formInput, by);
    expect(changed?.after.nominee.name).toBe("HTX Pô Kô 2");
    expect(changed?.events).toEqual([
      {
        kind: "described",
        ...by,
        facts: {
          fields: "nomineeName achievements",
          formerName: "HTX Pô Kô",
          name: "HTX Pô Kô 2",
        },
      },
    ]);
  });

  it("changes nothing and adds no event when no field differs", () => {
    expect(applyDetailChanges(aDraft(), getNominationDetails(aDraft()), by)).toBeUndefined();
  });

  it("never leaves a dossier without a name", () => {
    expect(applyDetailChanges(aDraft(), { ...formInput, nomineeName: "" }, by)?.after.nominee.name).toBe("HTX Pô Kô");
  });

  it("cannot rename a returned nominee unless the return was about the text", () => {
    const returned = aDraft({
      state: "returned",
      returnReasons: [{ slot: "minutes", reason: "x" }],
    });
    expect(applyDetailChanges(returned, formInput, by)?.after.nominee.name).toBe("HTX Pô Kô");
    const aboutText = aDraft({ state: "returned", returnReasons: [{ reason: "Sai tên" }] });
    expect(applyDetailChanges(aboutText, formInput, by)?.after.nominee.name).toBe("HTX Pô Kô 2");
  });

  it("cannot rename a nominee whom a vote has chosen, apart from a typo", () => {
    const route = (["cluster-vote", "appraisal"] as const).map((name) => ({ name, secondsToAnswer: 1000 }));
    const chosen = aDraft({ state: "returned", returnReasons: [{ reason: "Sai tên" }], route, current: 1 });
    expect(applyDetailChanges(chosen, formInput, by)?.after.nominee.name).toBe("HTX Pô Kô");
    expect([allowsOnlyTypoInName(chosen), allowsOnlyTypoInName({ ...chosen, current: 0 })]).toEqual([true, false]);
  });

  it.each(["in-stage", "closed"] as const)("changes nothing once the dossier is %s", (state) => {
    expect(editableFields(aDraft({ state }))).toEqual([]);
    expect(applyDetailChanges(aDraft({ state }), formInput, by)).toBeUndefined();
  });
});
