// @module-tag premerge

import { describe, expect, it } from "vitest";
import { InvalidFile } from "#functions/adapters/inspection/invalid-file.ts";
import { startCheckBudget } from "#functions/adapters/signature/revisions/check-budget.ts";
import { isScan, showsSamePages } from "#functions/adapters/signature/revisions/compare-pages.ts";
import { iterateMarks } from "#functions/adapters/signature/revisions/page-marks.ts";
import { readShownDocument } from "#functions/adapters/signature/revisions/pdf-pages.ts";
import { openPdf, readRevision } from "#functions/adapters/signature/revisions/pdf-revision.ts";
import { makePdf, makeStream, type PdfObjectBodies } from "../inspection/make-pdf.ts";

const aStream = (operators: string, entries = "") => makeStream(entries, Buffer.from(operators));
const aPage = (entries = "/Contents 4 0 R") => `<< /Type /Page /Parent 2 0 R /Annots [8 0 R] ${entries} >>`;
const aTree = (kids: string) =>
  `<< /Kids [${kids}] /MediaBox [0 0 600 900] /Resources << /XObject << /Picture 5 0 R /Form 6 0 R >> >> >>`;

function show(bodies: PdfObjectBodies = {}) {
  const pdf = makePdf({
    2: aTree("3 0 R"),
    3: aPage(),
    4: aStream("0 0 9 9 re f"),
    5: aStream("picture", "/Subtype /Image /Filter /DCTDecode"),
    6: aStream("/Picture Do /Form Do", "/Matrix [1 0 0 1 0 50]"),
    7: aStream("q\n"),
    8: "<< >>",
    ...bodies,
  });
  return readShownDocument(readRevision(openPdf(pdf, startCheckBudget())));
}

const withSignature = (rect: string, page = 3) => ({
  [page]: aPage("/Contents 4 0 R").replace("8 0 R", "8 0 R 10 0 R"),
  10: `<< /Subtype /Widget /FT /Sig /Rect [${rect}] >>`,
});

describe("a copy of the drawn pages", () => {
  it.each<[string, PdfObjectBodies, boolean]>([
    ["with wrapped content", { 3: aPage("/Contents [7 0 R 4 0 R]") }, true],
    ["with a rounded size", { 3: aPage("/Contents 4 0 R /CropBox [0 0 600.2 900]") }, true],
    ["with another picture", { 5: aStream("another", "/Subtype /Image /Filter /DCTDecode") }, false],
    ["with one more page", { 2: aTree("3 0 R 3 0 R") }, false],
    ["with a small signature", withSignature("0 0 99 99"), true],
    ["with more content", { 3: aPage("/Contents [4 0 R 6 0 R]") }, false],
    ["without its note", { 8: "null" }, false],
    ...["1 0 601 900", "0 1 600 901", "0 0 599 900", "0 0 600 899"].map((box): [string, PdfObjectBodies, boolean] => [
      `cropped to ${box}`,
      { 3: aPage(`/Contents 4 0 R /CropBox [${box}]`) },
      false,
    ]),
  ])("%s", (_how, bodies, isSame) => {
    expect(showsSamePages(show(bodies), show())).toBe(isSame);
  });

  it.each(["Subtype", "Rect", "Contents", "V", "AP"])("differs if a note has another %s", (key) => {
    expect(showsSamePages(show({ 8: `<< /${key} [1] >>` }), show())).toBe(false);
  });

  it("differs if only its second page does", () => {
    const withSecond = (contents: string) => show({ 2: aTree("3 0 R 9 0 R"), 9: aPage(`/Contents ${contents}`) });
    expect(showsSamePages(withSecond("4 0 R"), withSecond("6 0 R"))).toBe(false);

    const covered = show({ 2: aTree("3 0 R 9 0 R"), ...withSignature("0 0 600 900", 9) });
    expect(showsSamePages(covered, withSecond("4 0 R"))).toBe(false);
  });
});

describe("a scan", () => {
  const withPictures = (operators: string, bodies = {}) => isScan(show({ 4: aStream(operators), ...bodies }));

  it("has pictures on a third of a page, which may come in strips", () => {
    expect(withPictures("600 0 0 150 0 0 cm /Picture Do /Picture Do")).toBe(true);
    expect(withPictures("0 299 600 0 0 0 cm /Picture Do")).toBe(false);
  });

  it("has them on every page", () => {
    expect(withPictures("600 0 0 900 0 0 cm /Picture Do", { 2: aTree("3 0 R 9 0 R"), 9: aPage("") })).toBe(false);
  });
});

it.each<[string, number[]]>([
  ["BT 1 0 0 1 5 700 Tm (a) Tj 0 -10 Td [(b)] TJ ET BT (c) Tj ET", [700, 690, 0]],
  ["BT 0 700 Td 12 TL T* (a) Tj (b) ' 0 0 (c) \" ET", [688, 676, 664]],
  ["BT 0 700 Td 0 -20 TD (a) ' ET", [660]],
  ["0 1 m 0 2 l 0 0 0 0 0 3 c 0 0 0 4 v 0 0 0 5 y", [1, 2, 3, 4, 5]],
  ["5 700 9 -20 re 5 700 9 20 re", [680, 700]],
  ["0 -1 1 0 0 100 cm 10 0 20 5 re", [70]],
  ["2 3 5 7 0 0 cm 2 3 5 7 11 13 cm 1 0 m 0 1 m", [151, 188]],
  ["1 0 0 1 0 10 cm q 2 0 0 2 0 5 cm 0 1 m Q 0 1 m", [17, 11]],
  ["1 0 0 -20 0 700 cm BI EI /Shading sh /Picture Do", [680, 680, 680]],
  ["/Form Do /Missing Do", [50]],
  ["(0 1 m \\) 0 2 m) <ab> % 0 3 m\n", []],
])("%j draws at the heights %j", (operators, heights) => {
  const { pages, budget } = show();
  expect(Array.from(iterateMarks(operators, pages[0]!.resources, budget), ({ y }) => y)).toEqual(heights);
});

it.each(["q ", "1 "])("content with more than 100,000 times %j is not read", (token) => {
  expect(() => iterateMarks(token.repeat(100_001), undefined, startCheckBudget()).next()).toThrow(InvalidFile);
});

it("reads no file without a header, and no tree of pages that lists a branch twice", () => {
  expect(() => openPdf(makePdf().subarray(1), startCheckBudget())).toThrow(InvalidFile);
  expect(() => show({ 2: aTree("9 0 R 9 0 R"), 9: "<< /Kids [3 0 R] >>" })).toThrow(InvalidFile);
});
