import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { buildUploadKey } from "#schemas/files/upload-key.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { draftId as id, officerRoutes } from "#test/support/officer-routes.ts";

const merit = "Liên kết 45 hộ nuôi ong";
const nominee = { kind: "individual", name: "Lê An", position: "Thủ kho", organisationId: "htx-po-ko" } as const;

async function setUp(overrides: Partial<Nomination> = {}) {
  const deps = await officerRoutes({ award: "MERIT_CHAIR", nominee, merit, achievements: merit, ...overrides });
  const listRows = async () =>
    parse((await deps.ask("submit")).html)
      .querySelectorAll("dt")
      .map(({ text }) => text);
  return { ...deps, listRows };
}

it("lists only what does not stand above, and no absent optional paper", async () => {
  expect(await (await setUp()).listRows()).toEqual([
    "Đợt xét",
    "Khen thưởng đã được nhận",
    "Tờ trình",
    "Báo cáo thành tích",
    "Biên bản bình xét của đơn vị",
  ]);
});

it("says the post and the merit once below its heading, with the links that change them", async () => {
  const { text, links } = await (await setUp()).ask("submit");
  const [, body] = text.split("Xem lại trước khi nộp");
  expect(body!.match(/Thủ kho|Liên kết 45 hộ/gu)).toEqual(["Thủ kho", "Liên kết 45 hộ"]);
  expect(links).toContainEqual({
    text: "Sửa họ tên, chức vụ",
    href: `/nominations/${id}/details?part=awards#nomineeName`,
  });
  expect(links).toContainEqual({ text: "Sửa câu thành tích", href: `/nominations/${id}/details?part=merit` });
});

it("keeps a typed report", async () => {
  expect(await (await setUp({ achievements: "Bài dài" })).listRows()).toContain("Tóm tắt thành tích");
});

it("keeps an optional paper that was sent, refused or is being checked", async () => {
  const { listRows, fill, nominations, addUpload } = await setUp();
  const before = await fill(id, "score-sheet");
  const refused = { ...anAcceptedFile(id, "tax-confirmation"), state: "refused", reason: "empty", details: [] };
  await nominations.save({ before, after: before, events: [], files: [refused] });
  addUpload(buildUploadKey({ nominationId: id, slot: "evidence", formId: anId("f", 901) }), "anh.jpg");
  expect((await listRows()).slice(5).join()).toMatch(/^Bảng chấm điểm,Xác nhận hoàn thành.*,Tài liệu minh chứng$/u);
});

it("keeps an optional paper that a reviewer has asked for", async () => {
  const { listRows } = await setUp({ state: "returned", returnReasons: [{ slot: "evidence", reason: "Thiếu ảnh." }] });
  expect(await listRows()).toContain("Tài liệu minh chứng");
});
