// @module-tag premerge

import * as mupdf from "mupdf";
import { describe, expect, it } from "vitest";
import { drawCertificates } from "#functions/adapters/pdf/draw-certificates.ts";
import { renderPages, type Area, type RenderedPage } from "./render-pages.ts";
import { longName, sampleCertificates } from "./sample-certificates.ts";
import { vietnameseLetters } from "./sample-decisions.ts";

const sheet: Area = { left: 0, top: 0, right: 297, bottom: 210 };
/** The area inside the certificate's border. */
const inside: Area = { left: 17, top: 17, right: 280, bottom: 193 };
const deputy = {
  above: "TM. BAN CHẤP HÀNH",
  instead: "KT. CHỦ TỊCH",
  title: "PHÓ CHỦ TỊCH",
  name: "Trần Thị Thử Nghiệm",
};

const textOf = (page: RenderedPage) => page.lines.map(({ text }) => text.trim());
const stripWhitespace = (text: string) => text.replaceAll(/\s/gu, "");
const findLine = (page: RenderedPage, start: string) => {
  const found = page.lines.find(({ text }) => text.trim().startsWith(start));
  if (!found) throw new Error(`no line begins with ${start}`);
  return found;
};

describe("certificates", () => {
  it("have one landscape A4 page per recipient", async () => {
    const pdf = await drawCertificates(sampleCertificates());
    const document = mupdf.Document.openDocument(pdf, "application/pdf");
    expect(document.countPages()).toBe(2);
    for (const index of [0, 1]) {
      const size = document.loadPage(index).getBounds().map(Math.round);
      expect(size).toEqual([0, 0, 842, 595]);
    }
  });

  it("show state, issuer, award, recipient, merit, date, title, number and roll entry in order", async () => {
    const [page] = renderPages(await drawCertificates(sampleCertificates())) as [RenderedPage];
    const texts = textOf(page).filter((text) => text.length > 5 || text === "TẶNG");
    for (const [index, text] of [
      "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM",
      "Độc lập - Tự do - Hạnh phúc",
      "BAN CHẤP HÀNH LIÊN MINH HỢP TÁC XÃ VIỆT NAM",
      "TẶNG",
      "BẰNG KHEN",
      "Hợp tác xã đan len Quý Anh",
      "tỉnh Lâm Đồng",
      "Đã có thành tích xuất sắc trong phong trào thi đua năm 2022",
    ].entries()) {
      expect(texts[index]).toBe(text);
    }
    expect(texts).toContain("Hà Nội, ngày 08 tháng 01 năm 2023");
    expect(texts).toContain("Quyết định số 05/QĐ-LMHTXVN");
    expect(texts).toContain("Số vào sổ vàng: 05.01/2023");
    expect(findLine(page, "Quyết định số").right).toBeLessThan(148);
    expect(findLine(page, "CHỦ TỊCH").left).toBeGreaterThan(148);
    const large = page.letters.find(({ text, top }) => text === "B" && top > 50);
    expect(large?.size).toBeGreaterThan(40);
  });

  it.each(["FLAG_VCA", "MEDAL_COOP", "FIGHTER_BASE", "TEAM_EXCELLENT"] as const)(
    "for %s fit a 200-character name inside the border without overlap",
    async (award) => {
      const content = sampleCertificates(award, { signature: deputy });
      const [, page] = renderPages(await drawCertificates(content), 72) as [RenderedPage, RenderedPage];
      const letters = page.letters.filter(({ text, size }) => text.trim() !== "" && size > 9);
      expect(stripWhitespace(letters.map(({ text }) => text).join(""))).toContain(stripWhitespace(longName));
      for (const { left, right, top, bottom } of letters) {
        expect(left).toBeGreaterThan(inside.left + 2);
        expect(right).toBeLessThan(inside.right - 2);
        expect(top).toBeGreaterThan(inside.top + 2);
        expect(bottom).toBeLessThan(inside.bottom - 2);
      }
      const merit = page.lines.filter(({ text }) => text.trim().startsWith("Đã có")).at(-1);
      expect(merit?.bottom).toBeLessThan(findLine(page, "Hà Nội, ngày").top + 0.5);
      const name = letters.find(({ text, top }) => text === "a" && top > 60);
      expect(name?.size).toBeGreaterThanOrEqual(12);
    },
  );

  it("show a 36 mm seal marked MẪU in sample mode, with a notice outside the border", async () => {
    const content = sampleCertificates("MERIT_BCH", {
      holders: [{ name: "HTX Quý Anh", rollNumber: "1" }],
    });
    const [page] = renderPages(await drawCertificates(content), 150) as [RenderedPage];
    const seal = page.bounds({ left: 150, top: 130, right: 225, bottom: 190 }, "red");
    expect((seal?.right ?? 0) - (seal?.left ?? 0)).toBeCloseTo(36, 0);
    expect((seal?.bottom ?? 0) - (seal?.top ?? 0)).toBeCloseTo(36, 0);
    expect(page.letters.map(({ text }) => text).join("")).toContain("MẪU");
    expect(findLine(page, "BẢN MẪU").top).toBeGreaterThan(200);
  });

  it("leave the seal and signature area blank in configured mode", async () => {
    const content = sampleCertificates("MERIT_BCH", { mode: "configured" });
    const [page] = renderPages(await drawCertificates(content), 100) as [RenderedPage];
    const title = findLine(page, "CHỦ TỊCH");
    const name = findLine(page, "Nguyễn Văn Mẫu");
    const signingArea = { left: 160, right: 270, top: title.bottom + 0.5, bottom: name.top - 0.5 };
    expect(signingArea.bottom - signingArea.top).toBeGreaterThan(34);
    expect(page.inkIn(signingArea)).toBe(0);
    expect(page.inkIn({ ...sheet, top: 203 })).toBe(0);
  });

  it("are byte-for-byte reproducible, small, and have no signature field", async () => {
    const first = await drawCertificates(sampleCertificates());
    const second = await drawCertificates(sampleCertificates());
    expect(Buffer.compare(first, second)).toBe(0);
    expect(Buffer.from(first).toString("latin1")).not.toContain("/Sig");
    const holders = Array.from({ length: 419 }, (_, index) => ({
      name: `Ông Nguyễn Văn ${index}`,
      rollNumber: `5.${index}/2023`,
    }));
    const many = await drawCertificates(sampleCertificates("MEDAL_COOP", { holders }));
    expect(many.length).toBeLessThan(1_000_000);
  });
});

it("grows so little per page that 1,000 certificates fit Lambda's reply of 6 MB as base64", async () => {
  const sample = sampleCertificates();
  const holders = Array.from({ length: 20 }, (_, index) => ({
    name: `Nguyễn Thị Thúy ${index}`,
    about: vietnameseLetters.slice(index, index + 100).join(" "),
    merit: vietnameseLetters.slice(index + 50, index + 150).join(" "),
    rollNumber: `05.${index}/2023`,
  }));
  const sizeOf = async (count: number) =>
    (await drawCertificates({ ...sample, holders: holders.slice(0, count) })).length;
  const [ten, twenty] = [await sizeOf(10), await sizeOf(20)];
  expect(((ten + (twenty - ten) * 99) * 4) / 3).toBeLessThan(6_000_000);
});
