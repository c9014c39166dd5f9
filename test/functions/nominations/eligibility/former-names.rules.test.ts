import { expect, it } from "vitest";
import type { NameOwner } from "#schemas/nominations/former-name.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { selectNamesakeAwards, selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { findPresentMark, isMarkedByTypo, listAwardeeNames } from "#schemas/rules/former-names.rules.ts";
import { countNormalisations } from "#test/support/count-normalisations.ts";

const unit = "HTX Nam Yang";

const renamed = (name: string, correctedTo: string, whose?: NameOwner, fields: Partial<PastAward> = {}): PastAward => ({
  organisationId: "htx-nam-yang",
  award: "WORKER_ADV",
  year: 2026,
  nominee: name,
  correctedTo,
  formerNames: [{ name, whose }],
  entry: { id: "e-1", nomineeKind: "individual" },
  ...fields,
});

it.each<[string, PastAward[], string[]]>([
  ["follows a name forwards", [renamed("An", "Ba", "own")], ["An", "Ba"]],
  ["follows a name backwards", [renamed("Ba", "An", "own")], ["An", "Ba"]],
  ["follows names from award to award", [renamed("An", "Ba", "own"), renamed("Ba", "Ca", "own")], ["An", "Ba", "Ca"]],
  ["links nothing without an answer", [renamed("An", "Ba")], ["An"]],
  ["links no colleague", [renamed("An", "Ba", "another")], ["An"]],
  ["links no namesake", [renamed("An", "Ba", "own", { namesake: "Thủ quỹ" })], ["An"]],
  ["links nobody else's names", [renamed("Ba", "Ca", "own")], ["An"]],
  ["parts two names that one answer tells apart", [renamed("An", "Ba", "own"), renamed("An", "Ba", "another")], ["An"]],
  ["keeps the colleague's own names", [renamed("An", "Ba", "another"), renamed("An", "Ca", "own")], ["An", "Ca"]],
  [
    "joins no colleague through a third name",
    [renamed("An", "Ba", "another"), renamed("Ca", "An", "own"), renamed("Ca", "Ba", "own")],
    ["An", "Ca"],
  ],
])("%s, in any order", (_, awards, names) => {
  for (const rows of [awards, awards.toReversed()])
    expect(listAwardeeNames({ kind: "individual", name: "An" }, rows, [unit]).toSorted()).toEqual(names);
});

it("never links a team with its unit, or with a person", () => {
  const ofTeam = { entry: { id: "e-1", nomineeKind: "collective" } } as const;
  const awards = [
    renamed("Tổ đóng gói", unit, "own", ofTeam),
    renamed("Tổ đóng gói", "Tổ bao bì", "own", ofTeam),
    renamed("Tổ đóng gói", "Tô Đông", "own"),
  ];
  const listNames = (name: string) => listAwardeeNames({ kind: "collective", name }, awards, [unit]);
  expect([listNames(unit), listNames("Tổ đóng gói")]).toEqual([[unit], ["Tổ đóng gói", "Tổ bao bì"]]);
});

const marked = (whose: NameOwner) => renamed("An", "Ba", whose, { namesake: "Thủ quỹ" });
const unchanged = (namesake?: string) => renamed("Ba", "Ba", undefined, { namesake, formerNames: undefined });

it.each<[string, PastAward, PastAward[], boolean]>([
  ["drops the mark that a colleague's name caused", marked("another"), [unchanged()], true],
  ["drops it from two awards with one typo", marked("another"), [marked("another")], true],
  ["keeps the mark of her own name", marked("own"), [], false],
  ["keeps a mark that the new name has elsewhere", marked("another"), [unchanged("Thủ quỹ")], false],
  ["keeps two namesakes apart who were both corrected", marked("another"), [renamed("An", "Ba", "another")], false],
])("%s", (_, past, others, isDropped) => {
  expect(isMarkedByTypo(past, [past, ...others])).toBe(isDropped);
});

it("finds namesakes in linear time in an alliance, whose every commended outsider has a mark", () => {
  const [few = 0, many = 0] = [20, 200].map((length) => {
    const awards = Array.from({ length }, (_, index) => unchanged(`Cán bộ xã ${index}`));
    return countNormalisations(() => selectNamesakeAwards({ kind: "individual", name: "An" }, awards));
  });
  expect(many).toBeLessThanOrEqual(few * 11);
});

it("finds a person's awards in linear time in a unit with many renamed people", () => {
  const [few = 0, many = 0] = [5, 50].map((length) => {
    const awards = Array.from({ length }, (_, index) =>
      renamed(`An ${index}`, `Ba ${index}`, index % 2 === 0 ? "own" : "another"),
    );
    return countNormalisations(() => selectNomineeAwards({ kind: "individual", name: "An 0" }, awards, [unit]));
  });
  expect(many).toBeLessThanOrEqual(few * 11);
});

const shared = (whose: NameOwner, bearer: NameOwner, namesake?: string) =>
  renamed("An", "Ba", whose, {
    namesake,
    formerNames: [{ name: "An", whose, newName: { name: "Ba", whose: bearer, mark: "Thủ quỹ" } }],
  });

it.each<[string, PastAward, string[]]>([
  ["his own, and the new one is shared", shared("own", "another"), ["An"]],
  ["another's, and the new one is shared", shared("another", "another"), []],
  ["his own, and so is the new one", shared("own", "own"), ["An", "Ba"]],
  ["another's, and the new one is his own", shared("another", "own"), ["Ba"]],
  ["marked by the typo, and the new one is shared", shared("another", "another", "Thủ quỹ"), []],
  ["marked as a namesake's, and the new one is his own", shared("own", "own", "Thủ quỹ"), ["Ba"]],
])("joins a corrected award, both ways, if its old name is %s", (_, corrected, joined) => {
  const others = ["An", "Ba"].map((name) => renamed(name, name, undefined, { formerNames: undefined }));
  const select = (name: string, namesake?: string) =>
    selectNomineeAwards({ kind: "individual", name, namesake }, [corrected, ...others], [unit]);

  const ownOthers = select("Ba", findPresentMark(corrected)).filter((past) => past !== corrected);
  expect(ownOthers.map(({ nominee }) => nominee)).toEqual(joined);
  expect(["An", "Ba"].filter((name) => select(name).includes(corrected))).toEqual(joined);
});
