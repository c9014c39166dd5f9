// @module-tag premerge

import { describe, expect, it } from "vitest";
import { checkSignedCopy } from "#functions/adapters/signature/check-signed-copy.ts";
import { startCheckBudget } from "#functions/adapters/signature/revisions/check-budget.ts";
import { isChangedAfterSigning } from "#functions/adapters/signature/revisions/compare-revisions.ts";
import { openPdf } from "#functions/adapters/signature/revisions/pdf-revision.ts";
import { appendObjects, makeObjectStream, makePdf, makeStream, type PdfObjectBodies } from "../inspection/make-pdf.ts";

const aPage = (entries: string) => `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] ${entries} >>`;
const aForm = (operators: string, entries = "") => makeStream(entries, Buffer.from(operators));
const aCatalog = (off: string) => `<< /Pages 2 0 R /OCProperties << /OCGs [7 0 R] /D << /OFF [${off}] >> >> >>`;

const resources = "/Resources << /XObject << /Length 5 0 R /ProcSet 6 0 R >> /Font 8 0 R /Pattern 9 0 R >>";
const signed = makePdf({
  1: aCatalog("7 0 R"),
  3: aPage(`/Contents 4 0 R ${resources}`),
  4: aForm("0 0 9 9 re f"),
  5: aForm("0 0 1 1 re f", "/BBox [0 0 1 1]"),
  6: aForm("0 0 2 2 re f"),
  7: "<< /Type /OCG /Name (Cover) >>",
  8: "<< /F << /BaseFont /Tinos /Widths [500 600] >> >>",
});

/** Appends objects and a cross-reference stream. `packed` gives the rows of objects inside object streams. */
function update(bodies: PdfObjectBodies, packed: Readonly<Record<number, readonly [number, number]>> = {}): Buffer {
  const rows = new Map(Object.entries(packed).map(([number, [stream, index]]) => [number, [2, 0, stream, index]]));
  let pdf = signed;
  for (const [number, body] of Object.entries(bodies)) {
    rows.set(number, [1, pdf.length >> 8, pdf.length & 0xff, 0]);
    pdf = Buffer.concat([pdf, Buffer.from(`${number} 0 obj\n`), Buffer.from(body), Buffer.from("\nendobj\n")]);
  }
  const index = [...rows.keys()].map((number) => `${number} 1`).join(" ");
  const previous = signed.indexOf("xref");
  const keys = `/Type /XRef /Size 100 /Root 1 0 R /Prev ${previous} /W [1 2 1] /Index [${index}]`;
  const section = makeStream(keys, Buffer.from([...rows.values()].flat()));
  return Buffer.concat([
    pdf,
    Buffer.from("99 0 obj\n"),
    section,
    Buffer.from(`\nendobj\nstartxref\n${pdf.length}\n%%EOF\n`),
  ]);
}

const isChanged = (pdf: Buffer) => isChangedAfterSigning(openPdf(pdf, startCheckBudget()), [signed.length], false);
const fonts = (widths = "500 600", name = "/Tinos") => `<< /F << /BaseFont ${name} /Widths [${widths}] >> >>`;

describe("an update after the signature", () => {
  it.each<[string, PdfObjectBodies]>([
    ["rounds a number", { 8: fonts("500.001 600") }],
    ["adds an empty dictionary", { 9: "<< /Empty << >> >>" }],
    ["defines a missing object as null", { 9: "null" }],
    ["lists procedure sets", { 9: "<< /ProcSet [/PDF] >>" }],
    [
      "stores a form in another way",
      { 5: aForm("3020302031203120726520 66>", "/BBox [0 0 1 1] /Filter /ASCIIHexDecode") },
    ],
  ])("changes nothing if it %s", (_how, bodies) => {
    expect(isChanged(update(bodies))).toBe(false);
  });

  it.each<[string, PdfObjectBodies]>([
    ["switches a layer on", { 1: aCatalog("") }],
    ["turns the page", { 3: aPage(`/Rotate 90 /Contents 4 0 R ${resources}`) }],
    ["crops the page", { 3: aPage(`/CropBox [0 400 595 842] /Contents 4 0 R ${resources}`) }],
    ["changes a font's widths", { 8: fonts("500 900") }],
    ["lengthens them", { 8: fonts("500 600 700") }],
    ["names another font", { 8: fonts(undefined, "/Symbol") }],
    ["turns a name into a string", { 8: fonts(undefined, "(Tinos)") }],
    ["fills a missing object", { 9: "[1]" }],
    ["changes a form that is called Length", { 5: aForm("0 0 9 9 re f", "/BBox [0 0 1 1]") }],
    ["changes a form that is called ProcSet", { 6: aForm("0 0 9 9 re f") }],
    ["changes a form's box", { 5: aForm("0 0 1 1 re f", "/BBox [0 0 0 0]") }],
    ["refers to another generation of an object", { 3: aPage(`/Contents 4 1 R ${resources}`) }],
    [
      "continues the content behind a false end of its stream",
      { 4: "<< /Length 10 0 R >>\nstream\n0 0 9 9 re fendstream 0 0 595 842 re f\nendstream", 10: "38" },
    ],
  ])("is an edit if it %s", (_how, bodies) => {
    expect(isChanged(update(bodies))).toBe(true);
  });
});

it("an update is an edit if it changes the second of a page's streams, or turns a list into a form called ProcSet", () => {
  const isEdit = (bodies: PdfObjectBodies) => {
    const before = makePdf({
      3: aPage("/Contents [4 0 R 5 0 R] /Resources << /XObject << /ProcSet 6 0 R >> >>"),
      4: aForm("0 0 9 9 re f"),
      5: aForm("0 0 1 1 re f"),
      6: "[/PDF]",
    });
    return isChangedAfterSigning(openPdf(appendObjects(before, bodies), startCheckBudget()), [before.length], false);
  };
  const form = aForm("0 0 99 99 re f");
  expect([{ 6: "[/Text]" }, { 5: form }, { 6: form }].map((bodies) => isEdit(bodies))).toEqual([false, true, true]);
});

it("an update is an edit if an object's header names another generation than its entry", () => {
  const pdf = update({ 8: fonts() });
  pdf.write("8 1 obj", pdf.lastIndexOf("8 0 obj"));
  expect(isChanged(pdf)).toBe(true);
});

describe("an update that packs an object into an object stream", () => {
  const [genuine, forged] = [makeObjectStream({ 8: fonts() }), makeObjectStream({ 8: fonts("9 9") })];

  it.each<[string, PdfObjectBodies, readonly [number, number], boolean]>([
    ["as it was", { 20: genuine }, [20, 0], false],
    ["changed", { 20: forged }, [20, 0], true],
    ["twice, and lists the changed one", { 20: forged, 21: genuine }, [20, 0], true],
    ["twice, and lists the unchanged one", { 20: genuine, 21: forged }, [20, 0], true],
    ["and lists its neighbour", { 20: makeObjectStream({ 8: fonts(), 30: fonts("9 9") }) }, [20, 1], true],
    ["and lists a stream that does not exist", { 20: genuine }, [22, 0], true],
  ])("%s", (_how, bodies, row, expected) => {
    expect(isChanged(update(bodies, { 8: row }))).toBe(expected);
  });
});

it.each<[string, PdfObjectBodies]>([
  ["a circle of pages", { 2: "<< /Kids [2 0 R 3 0 R] >>" }],
  ["a page with children", { 2: aPage("/Kids [3 0 R]") }],
  ["more than 500 pages", { 2: `<< /Kids [${"3 0 R ".repeat(501)}] >>` }],
  ["more than 20,000 annotations", { 3: aPage(`/Annots [${"2 0 R ".repeat(20_001)}]`) }],
])("does not compare a file with %s", (_what, bodies) => {
  const pdf = makePdf(bodies);
  expect(checkSignedCopy({ signed: pdf, drawn: pdf }).pages).toBe("other");
});
