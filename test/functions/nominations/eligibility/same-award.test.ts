// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { findRecordedDuplicate } from "#functions/earlier-awards/load-entries.ts";
import { refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { loadUnitAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { findRivals } from "#functions/nominations/eligibility/rivals.ts";
import { loadRegistry } from "#functions/registry/import/load-registry.handler.ts";
import { placeAwards } from "#functions/registry/import/registry-file/place-awards.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { isDuplicate } from "#schemas/rules/blocks.rules.ts";
import { concernsFixture, textOf } from "#test/functions/nominations/concerns/concerns-fixture.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const limits = {
  MEDAL_COOP: "life",
  FLAG_VCA: "year",
  FLAG_PROVINCE: "year",
  FIGHTER_BASE: "year",
  TEAM_ADV: "year",
  MERIT_CHAIR: "none",
} as const;
const awards = Object.keys(limits) as (keyof typeof limits)[];
const organisationId = "htx-khac";
const cite = (number: number, year: number) => `${number}/QĐ, ${year}-10-01`;
const aRow = (fields: Partial<PastAward> = {}): PastAward => ({
  organisationId,
  award: "MERIT_CHAIR",
  nominee: "Lê Thúy",
  year: 2022,
  citation: cite(1, 2022),
  ...fields,
});

describe("on record", () => {
  let deps: Awaited<ReturnType<typeof concernsFixture>>;
  beforeEach(async () => {
    deps = await concernsFixture();
  });
  afterEach(() => deps.close());

  const load = (...pastAwards: PastAward[]) => loadRegistry(deps, RegistryFile.parse({ pastAwards }));
  const listStored = async () =>
    (await deps.registry.listPastAwards(organisationId))
      .map(({ nominee, correctedTo = nominee, citation }) => `${correctedTo} ${citation?.split("/")[0]}`)
      .toSorted();
  const kindOf = (award: string) => (/^(?:FLAG|TEAM)/u.test(award) ? "collective" : "individual");
  const toEntry = ({ award, nominee, year, citation = "" }: PastAward, number: number): EarlierAward => ({
    id: anId("e", number),
    organisationId,
    nomineeKind: kindOf(award),
    nominee,
    award,
    year,
    number: citation.split(",")[0]!,
    date: `${year}-10-01`,
    issuer: "Chủ tịch",
    files: [],
    state: "confirmed",
    entered: { by: signedInAs("khac").person, at: deps.clock.now() },
    version: 0,
  });
  const findDossierRival = async ({ award, nominee: name }: PastAward, seasonId = "nam-2022") => {
    const nominee = { kind: kindOf(award), name, organisationId } as const;
    const dossier = aNominationInStage(deps.clock.now(), ["appraisal"], {
      award: award as AwardCode,
      nominee,
      seasonId,
    });
    return (await findRivals(deps, dossier, await loadUnitAwards(deps, nominee))).duplicate;
  };

  const firstRoads = {
    file: (row: PastAward) => load(row),
    entry: (row: PastAward, number: number) => deps.earlierAwards.save(toEntry(row, number)),
    decision: (row: PastAward) => deps.registry.recordAwards([row]),
  };

  it.each(Object.entries(firstRoads))("an award from a %s gets one verdict on every road", async (road, record) => {
    const cases = awards.flatMap((award) => [2021, 2022].map((year) => ({ award, year, nominee: `Lê Số ${year}` })));
    for (const [index, first] of cases.entries()) {
      await record(aRow({ ...first, citation: cite(1, first.year) }), index + 1);
      const { awards: stored, names } = await loadUnitAwards(deps, { organisationId });
      const limit = limits[first.award];
      const isLimited = limit === "life" || (limit === "year" && first.year === 2022);
      for (const paper of [1, 2]) {
        const second = aRow({ ...first, year: 2022, citation: cite(paper, 2022) });
        const isSame = isLimited || (paper === 1 && first.year === 2022);
        const label = JSON.stringify([first, paper]);
        expect((await findRecordedDuplicate(deps, toEntry(second, 99))) !== undefined, label).toBe(isSame);
        // A later file corrects its own row instead.
        const isCorrection = road === "file" && first.year === 2022;
        expect(placeAwards([second], stored, names).skipped.length > 0, label).toBe(isSame && !isCorrection);
      }
      const isLeftToClaim = road === "decision" && first.award.startsWith("FLAG");
      expect((await findDossierRival(aRow(first))) !== undefined, first.award).toBe(isLimited && !isLeftToClaim);
    }
  });

  it("a file repeats an entered medal and a corrected name, and each is listed once", async () => {
    const medal = aRow({ award: "MEDAL_COOP", year: 2015, citation: cite(7, 2015) });
    await deps.earlierAwards.save(toEntry(medal, 1));
    await deps.registry.recordAwards([aRow({ nominee: "Lê Ánh", correctedTo: "Lê Ân" })]);
    const rows = [
      { ...medal, year: 2016, citation: undefined },
      aRow({ nominee: "Lê Ân" }),
      aRow({ nominee: "Lê Ánh" }),
    ];
    expect((await load(...rows)).skippedAwards).toEqual(expect.arrayContaining(rows));
    expect(await listStored()).toEqual(["Lê Thúy 7", "Lê Ân 1"]);
  });

  it("an entry under the name that a decision corrected is that award, unless it cites another paper", async () => {
    await deps.registry.recordAwards([aRow({ nominee: "Lê Ánh", correctedTo: "Lê Ân" })]);
    const enter = (paper: number) =>
      findRecordedDuplicate(deps, toEntry(aRow({ nominee: "Lê Ánh", citation: cite(paper, 2022) }), 1));
    expect([await enter(1), await enter(2)]).toEqual([expect.objectContaining({ year: 2022 }), undefined]);
  });

  it("two certificates in one file stay two, in whatever order it is loaded again", async () => {
    const rows = [aRow(), aRow({ citation: cite(2, 2022) })];
    for (const file of [rows, rows, rows.toReversed()]) {
      expect((await load(...file)).skippedAwards).toBeUndefined();
      expect(await listStored()).toEqual(["Lê Thúy 1", "Lê Thúy 2"]);
    }
    const authentic = await deps.importedAwards.listAuthentic(organisationId);
    expect(authentic).toHaveLength(2);
  });

  it("a later file corrects a row's citation and spelling, and adds a paper before the known one", async () => {
    await load(aRow({ nominee: "lê thuý" }));
    await load(aRow({ citation: cite(3, 2022) }));
    expect(await listStored()).toEqual(["Lê Thúy 3"]);
    await load(aRow({ citation: cite(4, 2022) }), aRow({ citation: cite(3, 2022) }));
    expect(await listStored()).toEqual(["Lê Thúy 3", "Lê Thúy 4"]);
  });

  it("a title blocks neither another team of the unit, nor a dossier outside an annual season", async () => {
    const [title, other] = ["Phòng Kế toán", "Phòng Kỹ thuật"].map((nominee) => aRow({ award: "TEAM_ADV", nominee }));
    await load(title!);
    expect(await findDossierRival(title!)).toEqual({ id: "award-2022", year: 2022, isYearly: true });
    expect([await findDossierRival(other!), await findDossierRival(title!, "dot-xuat")]).toEqual([
      undefined,
      undefined,
    ]);
    expect((await load(other!)).skippedAwards).toBeUndefined();
  });

  it("a collective's title blocks its dossier until the desk clears it", async () => {
    const nominee = { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } as const;
    await load(aRow({ award: "TEAM_ADV", nominee: nominee.name, organisationId: nominee.organisationId }));
    await deps.nominateAt("appraisal", { award: "TEAM_ADV", nominee, seasonId: "nam-2022" });
    expect(isDuplicate(await deps.find())).toBe(true);
    expect(textOf(await deps.pages.dossier())).toContain("mỗi năm chỉ tặng một lần");
    const clear = async () => (await deps.resolve("award-2022", "Sổ ghi nhầm năm")).status;
    expect([await clear(), await clear()]).toEqual([303, 303]);
    await refreshUnitConcerns(deps, [nominee.organisationId]);
    expect(isDuplicate(await deps.find())).toBe(false);
  });
});
