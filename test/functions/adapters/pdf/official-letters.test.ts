import { describe, expect, it, onTestFinished } from "vitest";
import { drawLetter } from "#functions/adapters/pdf/draw-letter.ts";
import { buildReturnNotice } from "#functions/nominations/letters/return-notice.rules.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { LetterDocument } from "#schemas/documents/letter-document.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { setEnteredDeadlines } from "#schemas/values/allowed-days.ts";
import { setEnteredDaysOff } from "#schemas/values/working-days.ts";
import { renderPages } from "./render-pages.ts";
import { longName } from "./sample-certificates.ts";
import {
  sampleCooperative,
  returnNoticeInput,
  samplePersonReport,
  sampleReport,
  sampleReturnNotice,
  sampleSubmission,
} from "./sample-letters.ts";

const textOf = async (content: LetterDocument) => {
  const pages = renderPages(await drawLetter(content), 72);
  return pages.map(({ lines }) => lines.map(({ text }) => text.trim()).join(" ")).join(" ");
};

describe("the submission letter of a cooperative", () => {
  it("names sender, recipient, legal basis and nominee, and leaves number, date and signer blank", async () => {
    const text = await textOf(sampleSubmission());
    for (const part of [
      "HTX PÔ KÔ",
      "/TTr-HTX",
      "Kon Tum, ngày ….. tháng ….. năm 20…..",
      "TỜ TRÌNH Về việc đề nghị tặng Cờ thi đua của Ban Chấp hành",
      "Kính gửi: Liên minh HTX tỉnh Kon Tum",
      "Căn cứ Luật Thi đua, khen thưởng ngày 26 tháng 11 năm 2003",
      "Doanh thu tăng 20 %. Liên kết 120 hộ đồng bào.",
      "3. Các hình thức khen thưởng đã được nhận Chưa có.",
      "Báo cáo thành tích; Biên bản bình xét của đơn vị",
      "xem xét, quyết định./.",
      "NGƯỜI ĐẠI DIỆN THEO PHÁP LUẬT",
      "(Ký, ghi rõ họ tên, đóng dấu)",
      "- Lưu: VT, hồ sơ.",
    ]) {
      expect(text).toContain(part);
    }
    expect(text).not.toContain("MẪU");
    expect(text).not.toContain("Tờ trình;");
  });

  it("is addressed to the national alliance when a provincial alliance sends it", () => {
    const provincialLetter = sampleSubmission({ allianceId: sampleCooperative.id });
    expect(provincialLetter.address).toBe("Kính gửi: Liên minh Hợp tác xã Việt Nam");
  });

  it("prints a 200-character name and 8,000 characters of text in full, over several pages", async () => {
    const achievements = "Thành tích tiêu biểu của đơn vị trong năm. ".repeat(185).slice(0, 8000);
    const nominee = {
      kind: "collective",
      name: longName,
      organisationId: sampleCooperative.id,
    } as const;
    const content = sampleSubmission({ achievements, nominee }, longName);
    const pages = renderPages(await drawLetter(content), 72);
    expect(pages.length).toBeGreaterThan(2);
    const text = pages
      .flatMap(({ letters }) => letters.map((letter) => letter.text))
      .join("")
      .replaceAll(/\s/gu, "");
    expect(text).toContain(longName.toLocaleUpperCase("vi").replaceAll(" ", ""));
    expect(text.split("Thànhtíchtiêubiểu").length - 1).toBe(achievements.split("Thành").length - 1);
    for (const { right, text: letter } of pages.flatMap(({ letters }) => letters)) {
      // Skips the invisible trailing space that separates lines for screen readers.
      if (letter !== " ") expect(right).toBeLessThan(193);
    }
  });
});

describe("the achievement report", () => {
  it("has the parts I to III of the State's form, and room for the submitting level", async () => {
    const text = await textOf(sampleReport());
    expect(text).toMatch(
      /I\. SƠ LƯỢC ĐẶC ĐIỂM.*2\. Sơ lược về đơn vị.*II\. THÀNH TÍCH ĐẠT ĐƯỢC 1\. Thành tích nổi bật.*2\. Kết quả bằng số.*III\. CÁC HÌNH THỨC/u,
    );
    expect(text).toContain("XÁC NHẬN CỦA CẤP TRÌNH");
    expect(text).not.toContain("MẪU");
  });
});

describe("a person's achievement report", () => {
  const confirmed = {
    by: "A Khai",
    email: "khai@htx.example",
    at: "2022-10-04T02:00:00.000Z",
    through: "session",
  } as const;

  it.each([{}, { confirmed }])("begins with her lý lịch, and has nothing for her to fill in: %o", async (copy) => {
    const text = await textOf(samplePersonReport(copy));
    expect(text).toMatch(
      /I\. SƠ LƯỢC LÝ LỊCH Họ và tên: Lê Thị An Chức vụ, đơn vị công tác: Kế toán, HTX Pô Kô.*Quá trình công tác Làm kế toán từ 2015\. II\./u,
    );
    expect(text).not.toMatch(/NGƯỜI BÁO CÁO|ĐẶC ĐIỂM/u);
  });

  it("has blanks for signing by hand, with her unit on her left and the submitting level below", async () => {
    const content = samplePersonReport({ isSignedByHand: true });
    expect(await textOf(content)).toMatch(/năm sinh: …+ Giới tính: …+ Quê quán: …+ Nơi thường trú: …+ Trình độ/u);

    const lines = renderPages(await drawLetter(content), 72).at(-1)!.lines;
    const [unit, reporter, level] = ["NGƯỜI ĐẠI DIỆN", "NGƯỜI BÁO CÁO", "XÁC NHẬN CỦA CẤP"].map((title) =>
      lines.find(({ text }) => text.includes(title))!,
    );
    expect(unit!.right).toBeLessThan(reporter!.left);
    expect(level!.top).toBeGreaterThan(reporter!.top);
  });
});

describe("the return notice", () => {
  it("states what was returned, the reason per document and the deadline, reproducibly", async () => {
    const text = await textOf(sampleReturnNotice("province-review"));
    for (const part of [
      "LIÊN MINH HTX TỈNH KON TUM",
      "/TB-LMHTX",
      "Kon Tum, ngày 05 tháng 10 năm 2022",
      "THÔNG BÁO",
      "Kính gửi: HTX Pô Kô",
      "nộp lần thứ 1 ngày 04 tháng 10 năm 2022",
      "Biên bản bình xét của đơn vị",
      "Thiếu chữ ký của thư ký cuộc họp.",
      "Nội dung khai trong đề nghị",
      "chậm nhất là hết ngày 19 tháng 10 năm 2022",
      "TL. CHỦ TỊCH",
      "Y Minh",
    ]) {
      expect(text).toContain(part);
    }
    expect(text).not.toContain("MẪU");
    const [first, second] = [sampleReturnNotice("province-review"), sampleReturnNotice("province-review")];
    expect(Buffer.compare(await drawLetter(first), await drawLetter(second))).toBe(0);
  });

  it.each<[StageName, string, string, string]>([
    ["appraisal", "LIÊN MINH HỢP TÁC XÃ VIỆT NAM", "TB-LMHTXVN", "BAN TỔ CHỨC CÁN BỘ"],
    ["cluster-vote", "CỤM THI ĐUA 5 TỈNH TÂY NGUYÊN", "TB-CTĐ", "CỤM TRƯỞNG"],
    ["council-vote", "HỘI ĐỒNG THI ĐUA - KHEN THƯỞNG", "TB-HĐTĐKT", "THƯỜNG TRỰC HỘI ĐỒNG"],
  ])("for stage %s is issued by %s", (stage, issuer, code, title) => {
    const notice = sampleReturnNotice(stage, { reviewer: undefined });
    expect(notice.issuer.join(" ")).toBe(issuer);
    expect([notice.code, notice.signature.title, notice.signature.name]).toEqual([code, title, ""]);
  });

  it.each<[StageName, string]>([
    ["appraisal", "VĂN PHÒNG"],
    ["dispatch", "VĂN PHÒNG"],
    ["province-review", "NGƯỜI THẨM ĐỊNH"],
  ])("for stage %s is signed as %s once another office is named", (stage, title) => {
    const office = { name: "Văn phòng", head: "Chánh Văn phòng", code: "VP" };
    expect(sampleReturnNotice(stage, { office }).signature.title).toBe(title);
  });

  it("names the appraisal after the office of its day", () => {
    expect(JSON.stringify(sampleReturnNotice("appraisal"))).toContain("ở bước “Ban Tổ chức cán bộ thẩm định”");
  });

  it.each([
    ["its stored deadline", { due: "2022-10-19T16:59:59.999Z" }],
    [
      "its first deadline after an extension",
      { due: "2022-11-02T16:59:59.999Z", noticeDue: "2022-10-19T16:59:59.999Z" },
    ],
  ])("keeps %s when a day off is entered later", (_name, deadline) => {
    const issued = sampleReturnNotice("appraisal");
    onTestFinished(setEnteredDaysOff(["2022-10-12"]));
    const revision = { ...returnNoticeInput("appraisal").revision, ...deadline };
    expect(sampleReturnNotice("appraisal", { revision })).toEqual(issued);
  });

  it.each([2, 60])("keeps its date when later corrections get %i working days", (workingDays) => {
    const issued = sampleReturnNotice("appraisal");
    onTestFinished(setEnteredDeadlines([{ wait: "revision", workingDays, from: "2022-10-06" }]));
    const revision = { ...returnNoticeInput("appraisal").revision, due: "2022-11-02T16:59:59.999Z" };
    expect(sampleReturnNotice("appraisal", { revision })).toEqual(issued);
  });

  it("is not produced for a stage that did not return the dossier", () => {
    const returned = { answer: { outcome: "advanced" } } as StageRecord;
    expect(buildReturnNotice({ ...returnNoticeInput("appraisal"), returned })).toBeUndefined();
  });
});
