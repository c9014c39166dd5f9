// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { showProvinceSeason } from "#functions/seasons/progress/show-province-season.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { isSummaryTrue } from "#schemas/rules/history-summary.rules.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { admin, lan, mai, paperOffice } from "#test/support/paper-office.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let office: Awaited<ReturnType<typeof paperOffice>>;
beforeEach(async () => {
  office = await paperOffice();
});
afterEach(() => office.deps.close());

const maiHasLeft = RegistryFile.parse({ roles: [{ ...mai.seats[0], until: "2022-01-31" }] });
const listRecused = async () => (await office.deps.stage(1, (await office.read()).visit)).recused ?? [];
async function finish(writer = lan) {
  await office.declare(writer);
  expect((await office.submit(writer)).status).toBe(303);
}

it("lets the first writer appraise what her colleague returned, took over and submitted again", async () => {
  await office.write(lan);
  await finish(lan);
  await office.giveBack(mai);
  await office.takeOver(mai);
  await office.edit(mai, { achievements: "Doanh thu 3 tỷ." });
  await finish(mai);
  expect(await listRecused()).toEqual(["mai"]);
  expect(isSummaryTrue(await office.read(), await office.deps.nominations.listEvents(office.id))).toBe(true);
});

it.each([
  [lan, mai],
  [mai, lan],
])("shows a dossier under appraisal as held by the writer's colleague (%#)", async (writer, colleague) => {
  await office.write(writer);
  await finish(writer);
  expect((await office.show(writer)).text).toContain(`Đang ở đây ${colleague.person.name}`);
});

it("tells the writer that she has nothing to do only until the dossier awaits her submission", async () => {
  await office.write(lan);
  await finish(lan);
  expect((await office.show(lan)).text).toContain("không cần làm gì");
  await office.approve(mai);
  expect((await office.show(lan)).text).not.toContain("không cần làm gì");
});

it("lets an administrator finish a draft, which either reviewer may then appraise", async () => {
  await office.write(lan);
  await office.takeOver(admin);
  expect(await office.listTasks(admin)).toContain("draft");
  expect(await office.listTasks(lan)).not.toContain("draft");
  await finish(admin);
  expect(await listRecused()).toEqual([]);
});

it("needs the new writer's own declaration", async () => {
  await office.write(lan);
  await office.declare(lan);
  await office.takeOver(mai);
  expect((await office.submit(mai)).status).toBe(422);
});

it("voids the comparison of somebody who then takes the dossier over", async () => {
  await office.write(lan);
  await finish(lan);
  await office.approve(mai);
  await office.giveBack(lan);
  await office.declare(mai);
  await office.takeOver(mai);
  expect((await office.submit(mai)).status).toBe(422);
});

it("names both writers in the history, once", async () => {
  await office.write(lan);
  await office.takeOver(mai);
  expect((await withoutWrites(office.deps, () => office.takeOver(mai, "lan"))).location).toContain("said=takenOver");
  expect((await office.show(lan)).text).toMatch(/Nhận làm tiếp hồ sơ.*Y Mai.*Người lập trước đó: Y Lan/su);
});

it("does not take a dossier from a writer whom the page did not show", async () => {
  await office.write(lan);
  await office.takeOver(mai);
  expect((await withoutWrites(office.deps, () => office.takeOver(admin, "lan"))).location).toContain("said=changed");
});

it("leaves a submitted dossier with its writer", async () => {
  await office.write(lan);
  await finish(lan);
  expect((await office.show(mai)).html).not.toContain("takeOver");
  expect((await withoutWrites(office.deps, () => office.takeOver(mai, "lan"))).location).toContain("said=changed");
});

it.each([
  ["a national dossier", { season: "dot-xuat", award: "MERIT_CHAIR" }, mai, "Forbidden"],
  ["the unit's officer", { unit: "htx-po-ko" }, signedInAs("hoa"), "Forbidden"],
  ["another province's reviewer", {}, signedInAs("binh"), "NotFound"],
])("is refused for %s", async (_case, draft, who, name) => {
  await office.write(lan, draft);
  await expect(withoutWrites(office.deps, () => office.takeOver(who, "lan"))).rejects.toMatchObject({ name });
});

it("warns the only reviewer that nobody could then appraise", async () => {
  await office.write(admin);
  expect((await office.show(lan)).text).not.toContain("không còn ai khác để thẩm định");
  await office.deps.importRegistryFile(maiHasLeft);
  expect((await office.show(lan)).text).toContain("không còn ai khác để thẩm định");
});

it("lets an administrator withdraw the paper dossier that she submitted", async () => {
  await office.write(admin);
  await finish(admin);
  expect((await withdrawNomination(office.deps, office.visit(admin, {}))).status).toBe(303);
  expect((await office.read()).ending).toBe("withdrawn");
});

it("lists the office's drafts on the season's page, with their writers", async () => {
  await office.write(lan);
  const request = visitProvince(mai, { query: `season=${aProvincialSeason().id}` });
  const { text, links } = parsePage(await showProvinceSeason(office.deps, request));
  expect(text).toMatch(/Lê Văn An.*Y Lan/su);
  expect(links.map(({ href }) => href)).toContain(`/nominations/${office.id}`);
});
