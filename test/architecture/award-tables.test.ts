import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { type AwardCode, isNationalAward, nationalAwardCodes } from "#schemas/catalogue/awards.ts";
import { competences } from "#schemas/catalogue/competences.ts";
import { prizeMultiples } from "#schemas/catalogue/prizes.ts";
import { statisticalColumns } from "#schemas/catalogue/reports/statistical-forms.ts";

// The compiler cannot tell an award that a table leaves out on purpose from a forgotten one.

const listAbsent = (rows: readonly { readonly awards: readonly AwardCode[] }[]) =>
  nationalAwardCodes.filter((code) => !rows.some(({ awards }) => awards.includes(code)));

it("names a grantor for every national award", () => {
  expect(listAbsent(competences)).toEqual([]);
});

it("gives prize money with every national award but these", () => {
  expect(listAbsent(prizeMultiples)).toEqual(["MEDAL_COOP"]);
});

it("counts every national award but these in the State's statistical form", () => {
  expect(listAbsent(statisticalColumns)).toEqual(["FIGHTER_BASE", "WORKER_ADV", "TEAM_EXCELLENT", "TEAM_ADV"]);
});

it("lists every national award in the procedure's table", () => {
  const procedure = readFileSync(new URL("../../functions/PROCEDURE.md", import.meta.url), "utf8");
  const listed = procedure.match(/(?<=^\| `)[A-Z_\d]+(?=`)/gmu) ?? [];
  expect(listed.filter(isNationalAward)).toEqual(nationalAwardCodes);
});
