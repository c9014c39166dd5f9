// The expected values come from "One dossier per nominee and award" in functions/nominations/README.md.

import { describe, expect, it } from "vitest";
import { placeAwards } from "#functions/registry/import/registry-file/place-awards.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { PastAward, Season } from "#schemas/registry/registry.ts";
import { findAwardInScope, findSameAward, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

const aRow = (award: string, year: number, fields: Partial<PastAward> = {}): PastAward => ({
  organisationId: "htx-po-ko",
  nominee: "Lê Thúy",
  award,
  year,
  ...fields,
});
const cited = (award: string, year: number, paper: number, fields: Partial<PastAward> = {}) =>
  aRow(award, year, { citation: `${paper}/QĐ, ${year}-10-01`, ...fields });
const certificate = (citation: string, year = 2022) => aRow("MERIT_CHAIR", year, { citation });
const anyBodys = (citation: string) => aRow("Giấy khen", 2022, { citation });
const revoked = { revokedBy: "9/QĐ" };

describe("two records of one nominee", () => {
  it.each<[string, PastAward, PastAward, boolean]>([
    ["medals of any years", cited("MEDAL_COOP", 2015, 1), cited("MEDAL_COOP", 2022, 2), true],
    ["a medal and a revoked one", cited("MEDAL_COOP", 2015, 1, revoked), cited("MEDAL_COOP", 2022, 2), false],
    ["a revoked medal and its own paper", cited("MEDAL_COOP", 2022, 1, revoked), cited("MEDAL_COOP", 2022, 1), true],
    ["flags of one year", cited("FLAG_VCA", 2022, 1), cited("FLAG_VCA", 2022, 2), true],
    ["flags of two years", cited("FLAG_VCA", 2021, 1), cited("FLAG_VCA", 2022, 2), false],
    ["a province's flags of one year", cited("FLAG_PROVINCE", 2022, 1), cited("FLAG_PROVINCE", 2022, 2), true],
    ["titles of one year", cited("FIGHTER_BASE", 2022, 1), cited("FIGHTER_BASE", 2022, 2), true],
    ["titles of two years", cited("TEAM_ADV", 2021, 1), cited("TEAM_ADV", 2022, 2), false],
    ["certificates on two papers", cited("MERIT_CHAIR", 2022, 1), cited("MERIT_CHAIR", 2022, 2), false],
    [
      "certificates on one paper, cited in other words",
      certificate("Số 01/QĐ-LM"),
      certificate("1/QĐ, 2022-10-01"),
      true,
    ],
    ["certificates with one number in two years", certificate("1/QĐ", 2021), certificate("1/QĐ"), false],
    ["the same, with their two dates", cited("MERIT_CHAIR", 2021, 1), cited("MERIT_CHAIR", 2022, 1), false],
    ["certificates on two papers without a number", certificate("QĐ-LM"), certificate("QĐ-UBND"), false],
    [
      "one dated paper, entered under two years",
      certificate("1/QĐ, 2022-01-05", 2021),
      certificate("1/QĐ, 2022-01-05"),
      true,
    ],
    ["a certificate without a paper, in the other's year", aRow("MERIT_CHAIR", 2022), certificate("1/QĐ"), true],
    ["the same in another year", aRow("MERIT_CHAIR", 2021), certificate("1/QĐ"), false],
    ["the same, but revoked", aRow("MERIT_CHAIR", 2022, revoked), certificate("1/QĐ"), false],
    ["another body's award on two papers", cited("Cờ chuyên đề", 2022, 1), cited("Cờ chuyên đề", 2022, 2), false],
    ["one number from two bodies", anyBodys("3/QĐ-LM"), anyBodys("3/QĐ-UBND"), false],
    ["the same, named in words", anyBodys("3/QĐ-UBND của UBND xã"), anyBodys("3/QĐ-UBND của UBND huyện"), false],
    ["one body in two wordings", anyBodys("3/QĐ-LM của LMHTX tỉnh"), anyBodys("03/QĐ-LMHTX của Liên minh"), true],
    ["one grantor under two codes", certificate("3/QĐ-CT"), certificate("3/QĐ-LMHTXVN"), true],
  ])("%s", (_case, a, b, isOne) => {
    expect([findSameAward(a, [b]), findSameAward(b, [a])]).toEqual(isOne ? [b, a] : [undefined, undefined]);
  });

  it.each([
    ["MEDAL_COOP", "life"],
    ["FLAG_VCA", "year"],
    ["FLAG_PROVINCE", "year"],
    ["FIGHTER_BASE", "year"],
    ["TEAM_ADV", "year"],
    ["MERIT_CHAIR", "paper"],
  ])("%s is granted once per %s, for every pair of records, alone or in one file", (award, limit) => {
    const records = [2021, 2022]
      .flatMap((year) => [aRow(award, year), cited(award, year, 1), cited(award, year, 2)])
      .flatMap((record) => [record, { ...record, ...revoked }]);

    for (const [a, b] of records.flatMap((one) => records.map((other) => [one, other] as const))) {
      const isUncited = [a, b].some(({ citation, revokedBy }) => !citation && !revokedBy);
      const isOnePaper = a.year === b.year && (isUncited || (a.citation !== undefined && a.citation === b.citation));
      const isLimited = limit === "life" || (limit === "year" && a.year === b.year);
      const isOne = isOnePaper || (isLimited && !a.revokedBy && !b.revokedBy);
      const label = JSON.stringify([a, b]);
      expect(findSameAward(a, [b]) !== undefined, label).toBe(isOne);
      expect(placeAwards([a, b], [], []).placed.length, label).toBe(isOne || a === b ? 1 : 2);
    }
  });

  it.each([
    ["MERIT_CHAIR", "MEDAL_COOP", false],
    ["Cờ chuyên đề", "cờ  chuyen de", true],
  ])("%s and %s on one paper are one award: %s", (award, other, isOne) => {
    expect(findSameAward(cited(award, 2022, 1), [cited(other, 2022, 1)]) !== undefined).toBe(isOne);
  });
});

describe("an award on record blocks a dossier of 2022", () => {
  const decidedHere = { decidedHere: true };

  it.each<[string, AwardCode, Season["kind"], PastAward, boolean]>([
    ["a medal, for life", "MEDAL_COOP", "ad-hoc", cited("MEDAL_COOP", 2010, 1), true],
    ["a medal, also on the route by paper", "MEDAL_COOP_PAPER", "annual", cited("MEDAL_COOP", 2010, 1), true],
    ["no revoked title", "FIGHTER_BASE", "annual", cited("FIGHTER_BASE", 2022, 1, revoked), false],
    ["that year's title", "FIGHTER_BASE", "annual", cited("FIGHTER_BASE", 2022, 1, decidedHere), true],
    ["no other year's", "FIGHTER_BASE", "annual", cited("FIGHTER_BASE", 2021, 1), false],
    ["that year's flag, entered by hand", "FLAG_VCA", "annual", cited("FLAG_VCA", 2022, 1), true],
    ["not in a thematic season", "FLAG_VCA", "thematic", cited("FLAG_VCA", 2022, 1), false],
    [
      "no flag decided here, which may be thematic",
      "FLAG_VCA",
      "annual",
      cited("FLAG_VCA", 2022, 1, decidedHere),
      false,
    ],
    ["no certificate", "MERIT_CHAIR", "annual", cited("MERIT_CHAIR", 2022, 1), false],
  ])("%s", (_case, award, kind, past, isBlocked) => {
    expect(findAwardInScope(award, { ...sampleRegistry.seasons[0]!, kind }, [past])).toBe(isBlocked ? past : undefined);
  });
});

describe("an award of the unit is the nominee's own", () => {
  const person = { kind: "individual", name: "Lê Thúy" } as const;
  const unit = { kind: "collective", name: "HTX Pô Kô" } as const;
  const team = { kind: "collective", name: "Phòng Kế toán" } as const;
  const title = (nominee: string, fields?: Partial<PastAward>) => aRow("TEAM_ADV", 2022, { nominee, ...fields });
  const flag = (nominee: string) => aRow("FLAG_VCA", 2022, { nominee });

  it.each<[string, Parameters<typeof selectOwnAwards>[0], PastAward, boolean]>([
    ["a person's", person, aRow("MEDAL_COOP", 2022), true],
    ["a person's, under her academic title", person, aRow("MEDAL_COOP", 2022, { nominee: "TS. Lê Thúy" }), true],
    ["not a colleague's", person, aRow("MEDAL_COOP", 2022, { nominee: "Lê Ân" }), false],
    ["the unit's, under its former name", unit, title("HTX Đăk Tô"), true],
    ["not its team's title", unit, title("Phòng Kế toán"), false],
    ["its flag, in any wording", unit, flag("Tập thể cán bộ Pô Kô"), true],
    ["its award from another body", unit, aRow("Cờ chuyên đề", 2022, { nominee: unit.name }), true],
    ["a team's", team, title("Phòng Kế toán"), true],
    ["a team's, after a correction", team, title("Phòng Kế hoạch", { correctedTo: "Phòng Kế toán" }), true],
    ["not another team's title", team, title("Phòng Kỹ thuật"), false],
    ["not another team's flag", team, flag("Phòng Kỹ thuật"), false],
    ["its unit's flag, which the team's name may only reword", team, flag(unit.name), true],
    ["not that of a team with its name elsewhere", team, title("Phòng Kế toán", { namesake: "Chi nhánh 2" }), false],
  ])("%s", (_case, nominee, past, isOwn) => {
    expect(selectOwnAwards(nominee, [past], ["HTX Pô Kô", "HTX Đăk Tô"])).toEqual(isOwn ? [past] : []);
  });
});
