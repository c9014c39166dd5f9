/*
 * The other tests write their own files, so they cannot find a misreading that the writer shares. LibreOffice 7.4 saved
 * these, from invented text: `soffice --headless --convert-to doc name.docx`.
 */

import { readFileSync } from "node:fs";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { extractWordText } from "#functions/adapters/inspection/word/word-text.ts";
import { WordTextPage } from "#functions/platform/components/documents/word-text.tsx";
import { renderPage } from "#test/support/render-component.tsx";

const read = (name: string) => readFileSync(new URL(`libreoffice/${name}.doc`, import.meta.url));

const show = (name: string) =>
  parse(renderPage(WordTextPage, { name, text: extractWordText(read(name)) }, { language: "en" }));

const listTexts = (name: string, selector: string) =>
  show(name)
    .querySelectorAll(`.word-text ${selector}`)
    .map(({ text }) => text.replaceAll(/\s+/gu, " "));

it.each(["report", "tracked-table", "old-fonts"])("accepts %s.doc", async (name) => {
  expect(await inspectFile({ bytes: read(name), declaredType: "" })).toMatchObject({
    outcome: "accepted",
    type: "doc",
  });
});

it("shows a report with its numbers and merged cells, and without its deleted and hidden text", () => {
  expect(listTexts("report", "p")).toEqual([
    "BÁO CÁO THÀNH TÍCH",
    "I. Sơ lược",
    "II. Thành tích",
    "1. Doanh thu",
    "Đạt 12 tỷ đồng",
    "Sản lượng",
    "2021",
    "2022",
    "Hết",
  ]);
  expect(listTexts("report", '[colspan="2"]')).toEqual(["Sản lượng"]);
});

it("keeps a row that is followed by a tracked deletion, and drops a deleted one", () => {
  expect(listTexts("tracked-table", "tr").filter(Boolean)).toEqual(["Cà phê820", "Hồ tiêu310", "Lúa95"]);
});

it("decodes old fonts around a Unicode “Ông”", () => {
  expect(listTexts("old-fonts", "p")).toEqual(["Ông Trần Văn Bình, giám đốc", "Ông Trần Văn Bình, giám đốc"]);
});
