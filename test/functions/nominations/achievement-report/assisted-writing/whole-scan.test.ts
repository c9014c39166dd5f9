// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { compareVersions } from "#functions/nominations/dossier/view/resubmission.rules.ts";
import { emptyGeneratedSlots } from "#functions/nominations/letters/report-documents.rules.ts";
import { findSeparateReason } from "#functions/nominations/review/list/review-queue.rules.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { collectFiles } from "#functions/tracking/draft/collect-files.handler.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { lan, mai, paperOffice } from "#test/support/paper-office.ts";
import { withoutWrites } from "#test/support/refusals.ts";

let office: Awaited<ReturnType<typeof paperOffice>>;
beforeEach(async () => {
  office = await paperOffice();
});
afterEach(() => office.deps.close());

async function addScan(overrides: Partial<AcceptedFile> = {}) {
  const before = await office.read();
  const files = [anAcceptedFile(office.id, "whole-dossier", overrides)];
  await office.deps.nominations.save({ before, after: before, events: [], files });
}

async function writeFromScan(overrides?: Partial<AcceptedFile>) {
  await office.start(lan);
  await addScan(overrides);
  await office.edit(lan, { part: "merit", merit: "Doanh thu 2 tỷ" });
}

const check = async (form?: Record<string, string>, who = lan) =>
  parsePage(await submitNomination(office.deps, office.visit(who, form)));

async function readCheckForm() {
  const page = await check();
  return { seen: page.hidden("seen"), onPaper: page.hidden("onPaper") };
}

async function submitFromScan() {
  await writeFromScan();
  await office.declare(lan);
  await office.submit(lan);
}

describe("one scan of a paper dossier", () => {
  it("is asked for first, with the papers that it must hold", async () => {
    await office.start(lan);
    const { headings, text } = await office.show(lan);
    expect(headings[1]).toBe("Toàn bộ hồ sơ giấy");
    expect(text).toMatch(/một bản chụp .* gồm: Tờ trình; Báo cáo thành tích/u);
  });

  it("is not offered for giấy khen, which needs no papers", async () => {
    await office.start(lan, { award: "COMMENDATION" });
    expect((await office.show(lan)).text).not.toContain("Toàn bộ hồ sơ giấy");
  });

  it("leaves no page calling a paper absent", async () => {
    await writeFromScan();
    for (const { text } of [await office.show(lan), await check()])
      expect(text).not.toMatch(/Chưa nộp được|Còn thiếu|Chưa có(?! ai)/u);
    expect(emptyGeneratedSlots(await office.deps.nominations.listFiles(office.id))).toEqual([]);
  });

  it.each(["docx", "doc"] as const)("stands for nothing if it is a .%s file", async (type) => {
    await writeFromScan({ type });
    const page = await check();
    expect(page.text).toMatch(/còn thiếu:.*Tờ trình/u);
    expect(page.hidden("onPaper")).toBe("");
  });

  it("needs the declaration, even if the unit confirmed every part", async () => {
    await writeFromScan();
    const before = await office.read();
    const answer = { personId: "hoa", at: before.updatedAt };
    const checked = Object.fromEntries(
      (await office.listFacts()).map(({ name, digest }) => [name, { ...answer, digest }]),
    );
    const after = { ...before, writing: { ...before.writing!, checked } };
    await office.deps.nominations.save({ before, after, events: [] });
    expect((await withoutWrites(office.deps, () => office.submit(lan))).status).toBe(422);
    await check(await readCheckForm());
    expect(findSeparateReason(await office.read(), [])).toBe("paper");
  });

  it("counts as a change to each returned paper when it changes", async () => {
    await submitFromScan();
    const first = (await office.deps.nominations.findDossier(office.id, 1))!;
    await addScan({ id: "f-00000000000000aa", sha256: "a".repeat(64) });
    const files = await office.deps.nominations.listFiles(office.id);
    const reasons = (["minutes", "submission-letter"] as const).map((slot) => ({ slot, reason: "Thiếu chữ ký" }));
    const parts = compareVersions(first, { ...first, fileIds: files.map(({ id }) => id) }, files, reasons);
    expect(parts.map(({ slot, changes }) => [slot, changes.length])).toEqual([
      ["submission-letter", 1],
      ["minutes", 1],
    ]);
  });
});

describe("the writer's final check", () => {
  it("declares and submits with one button, also if it is pressed twice", async () => {
    await writeFromScan();
    expect((await check()).buttons).toEqual(["Xác nhận và nộp hồ sơ"]);
    const form = await readCheckForm();
    for (const { location } of [await check(form), await check(form)]) expect(location).toContain("said=submitted");
    expect((await office.deps.nominations.findDossier(office.id, 1))?.written?.onPaper).toBe(true);
  });

  it("does not tell her that the review is her turn while the dossier is on its way", async () => {
    await writeFromScan();
    await check(await readCheckForm());
    expect((await office.show(lan)).text).not.toContain("Đến lượt ông/bà");
  });

  it("sends her a receipt without the advice that is meant for the unit", async () => {
    await office.write(lan, { unit: "htx-po-ko" });
    await office.declare(lan);
    await office.submit(lan);
    const receipts = office.deps.mails.filter(({ kind }) => kind === "submitted");
    const isWriters = receipts.map(({ to }) => to.personId === lan.person.id);
    expect(new Set(isWriters)).toEqual(new Set([true, false]));
    expect(receipts.map(({ text }) => !/Nếu\sđơn\svị\skhông\sgửi/u.test(text))).toEqual(isWriters);
  });

  it("neither declares nor submits from a page that is outdated", async () => {
    await writeFromScan();
    await office.edit(lan, { achievements: "Doanh thu 2 tỷ, lãi 1 tỷ." });
    const form = await readCheckForm();
    await office.edit(lan, { part: "merit", merit: "Doanh thu 3 tỷ" });
    const page = await withoutWrites(office.deps, () => check(form));
    expect([page.status, page.text]).toEqual([409, expect.stringContaining("Hồ sơ vừa thay đổi")]);
  });

  it("waits for a scan that is being checked, and calls nothing missing", async () => {
    await office.start(lan);
    await office.edit(lan, { part: "merit", merit: "Doanh thu 2 tỷ" });
    office.deps.uploadInbox.add(`incoming/${office.id}/whole-dossier/f-1123456789abcdef`, "ho-so.pdf");
    const page = await check();
    expect(page.text).not.toContain("Chưa nộp được");
    expect([page.hidden("seen"), page.text]).toEqual(["", expect.stringContaining("Khi tệp kiểm tra xong")]);
  });

  it("is where a returned dossier leads while its declaration is open", async () => {
    await submitFromScan();
    await office.giveBack(mai);
    office.deps.setNow("2022-10-11T03:00:00.000Z");
    await office.edit(lan, { part: "merit", merit: "Doanh thu 3 tỷ" });
    const { links } = parsePage(await collectFiles(office.deps, office.visit(lan)));
    expect(links).toContainEqual({ text: "Nộp lại", href: `/nominations/${office.id}/submit` });
    await check(await readCheckForm());
    expect(await office.read()).toMatchObject({ state: "in-stage", dossierVersion: 2 });
  });

  it("offers no declaration after appraisal, when a second person must compare", async () => {
    await submitFromScan();
    await office.approve(mai);
    await office.giveBack(mai);
    const page = await check();
    expect([page.hidden("onPaper"), page.text]).toEqual(["", expect.stringContaining("Chưa được xác nhận")]);
  });
});
