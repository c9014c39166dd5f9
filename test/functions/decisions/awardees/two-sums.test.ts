// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { findPrintProblems } from "#test/support/printed-workbook.ts";
import { createTitlesWorld, type TitlesWorld } from "../standing/titles-world.ts";

let world: TitlesWorld;
let restore: () => void;
beforeAll(async () => {
  world = await createTitlesWorld();
  restore = world.deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => world.deps.close());

const [right, typo] = ["Lê Văn Ân", "Lê Văn An"];
const person = (position: string, fields: Partial<Nominee> = {}): Nominee => ({
  kind: "individual",
  name: right,
  position,
  organisationId: "htx-quy-anh",
  ...fields,
});
const [accountant, promoted, driver] = [person("Kế toán"), person("Kế toán trưởng"), person("Lái xe")];
const withMark = (nominee: Nominee): Nominee => ({ ...nominee, namesake: nominee.position });

const [lowerPrize, deducted, whole] = [760_000, 1_770_000, 2_530_000];
const both = [deducted, whole];
const leftOut = "chưa gồm 1 trường hợp trùng họ tên, có hai mức tiền";

const awards = { certificate: "MERIT_CHAIR", lower: "WORKER_ADV", higher: "FIGHTER_BASE" } as const;

describe("a row with two sums", () => {
  it("has both on its signer's page, and is left out of the total there, on its page and on its list", async () => {
    await world.grant(awards.lower, accountant);
    const draft = await world.draft(awards.higher, promoted, person("Thủ quỹ", { name: "Ka Hiên" }));
    const total = `2.530.000 đồng (${leftOut})`;
    const sums =
      "Nếu là một người (Quyết định số 01/QĐ-LMHTXVN, ngày 10/11/2026 ghi chức vụ Kế toán), chi 1.770.000 đồng. Nếu là hai người, chi 2.530.000 đồng.";
    const { text } = await world.deps.presentToSigner(draft);
    expect(text).toContain(total);
    expect(text).toContain(sums);

    const issued = await world.publish(draft);
    const { notes, rows } = await world.readList(issued);
    expect((await world.openPage(issued)).text).toContain(total);
    expect(notes[1]).toContain(total);
    expect(rows.map((row) => row.slice(6))).toEqual([[null, expect.stringContaining(sums)], [whole]]);
  });

  it("does not arise for the signer from a post that is typed otherwise, but printed alike", async () => {
    await world.grant(awards.lower, accountant);
    const draft = await world.draft(awards.higher, person("- kế toán."));
    await world.deps.decisions.save({ ...draft, usesWordingRules: true });
    expect((await world.deps.presentToSigner(draft)).text).toContain("1.770.000 đồng (đã trừ 760.000 đồng");
  });

  it("has a sum for each person who may be its awardee", async () => {
    await world.grant(awards.lower, accountant);
    await world.grant(awards.higher, driver);
    expect(await world.readPrize(await world.grant(awards.higher, promoted))).toEqual([deducted, 0, whole]);
  });

  it("takes two titles of one post for one person who may be its awardee", async () => {
    await world.grant(awards.lower, accountant);
    await world.grant(awards.higher, accountant);
    expect(await world.readPrize(await world.grant(awards.higher, promoted))).toEqual([0, whole]);
  });

  it("is noted only in its own province's row, in a workbook that prints legibly", async () => {
    await world.grant(awards.lower, accountant, { ...accountant, organisationId: nationalAllianceId });
    await world.grant(awards.higher, promoted);
    const sheets = await world.readHandOver();
    expect(sheets[0]!.rows.map((row) => row[4] !== null)).toEqual([true, false, true]);
    expect(findPrintProblems(await writeWorkbook({ sheets }))).toEqual([]);
  });

  it("still says that it is revoked, and is left out of every total", async () => {
    const lower = await world.grant(awards.lower, accountant);
    await world.grant(awards.higher, promoted);
    await world.revoke(lower);

    const { notes, rows } = await world.readList(lower);
    expect(await world.readPrize(lower)).toEqual([lowerPrize, 0]);
    expect(rows[0]?.[7]).toMatch(/^Đã bị hủy bỏ, không trao bằng\. /u);
    expect(notes[1]).toBe(`Tổng tiền thưởng: 0 đồng (${leftOut})`);
    const [year] = await world.readHandOver({ year: "2022" });
    expect(year?.rows.at(-1)).toEqual(["Cộng", 0, 1, 0, expect.stringContaining("Chưa gồm 2 trường hợp")]);
  });
});

it.each([
  ["lower", [0, lowerPrize]],
  ["higher", both],
] as const)("gives the revocation of the %s title both sums, and leaves them out of its total", async (which, sums) => {
  const titles = {
    lower: await world.grant(awards.lower, accountant),
    higher: await world.grant(awards.higher, promoted),
  };
  const draft = await world.deps.draftAmendment(titles[which], "revoke");
  expect((await world.deps.presentToSigner(draft)).text).toContain(`nếu đã chi đủ: 0 đồng (${leftOut})`);
  expect(await world.readRecovered(await world.deps.publish(draft))).toEqual(sums);
});

it("keeps a revocation's one sum when somebody of that name gets a title later", async () => {
  const revocation = await world.revoke(await world.grant(awards.lower, accountant));
  const higher = await world.grant(awards.higher, promoted);
  expect([await world.readRecovered(revocation), await world.readPrize(higher)]).toEqual([lowerPrize, whole]);
});

it.each([
  ["another name", person("Thủ quỹ", { name: "Ka Hiên" }), "Ka Hiền"],
  ["that name in another unit", { ...accountant, organisationId: "htx-po-ko" }, typo],
  ["only the spelling of that name", { ...accountant, name: right.toUpperCase() }, right],
])("still pays a marked namesake in full after a correction of %s", async (_, nominee, correctedTo) => {
  const neighbour = { ...driver, organisationId: "htx-po-ko" };
  await world.rename(await world.grant(awards.certificate, nominee), correctedTo, "own");
  await world.grant(awards.lower, accountant, neighbour);
  expect(await world.readPrize(await world.grant(awards.higher, withMark(driver), withMark(neighbour)))).toBe(whole);
});

it.each([
  ["from", right, typo],
  ["to", typo, right],
])("takes no mark for a namesake's after another award was corrected %s that name", async (_, name, correctedTo) => {
  await world.rename(await world.grant(awards.certificate, { ...accountant, name }), correctedTo, "another");
  await world.grant(awards.lower, accountant);
  expect(await world.readPrize(await world.grant(awards.higher, withMark(promoted)))).toEqual(both);
});
