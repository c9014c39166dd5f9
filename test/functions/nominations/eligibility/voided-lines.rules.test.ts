import { expect, it } from "vitest";
import { formatPastAwards } from "#functions/nominations/eligibility/new-nomination.rules.ts";
import { findVoidedLines } from "#functions/nominations/eligibility/voided-lines.rules.ts";
import { toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { PastAward } from "#schemas/registry/registry.ts";

const nominee = { kind: "individual", name: "Ka Hiên" } as const;

const anEntry = (state: EarlierAward["state"], name: string = nominee.name) =>
  ({
    id: `e-${state}`,
    state,
    nominee: name,
    nomineeKind: "individual",
    award: "Giấy khen",
    year: 2020,
    number: "15/QĐ-UBND",
    issuer: "UBND xã",
    date: "2020-12-01",
  }) as EarlierAward;

const confirmed = toPastAward(anEntry("confirmed"));
const line = formatPastAwards([confirmed]);
const corrected: PastAward = {
  ...confirmed,
  correctedTo: "Ka Hiền",
  formerNames: [{ name: "Ka Hiên", whose: "another" }],
};

it.each<[string, EarlierAward[], PastAward[], boolean]>([
  ["a refused entry", [anEntry("refused")], [], true],
  ["a withdrawn entry", [anEntry("withdrawn")], [], true],
  ["an award that bore her name by mistake", [], [corrected], true],
  ["a refused entry, although a colleague has the line", [anEntry("refused"), anEntry("waiting", "K’Brếu")], [], true],
  ["a waiting entry", [anEntry("waiting")], [], false],
  ["a refused entry that she entered again", [anEntry("refused"), anEntry("waiting")], [], false],
  ["a refused entry that another record confirms", [anEntry("refused")], [confirmed], false],
  ["a colleague's refused entry", [anEntry("refused", "K’Brếu")], [], false],
])("judges the line of %s", (_, entries, awards, isVoided) => {
  const dossier = { nominee, earlierAwards: `Giấy khen, 2019\n${line}` };
  expect(findVoidedLines(dossier, { awards, names: ["HTX Nam Yang"] }, entries)).toEqual(isVoided ? [line] : []);
});
