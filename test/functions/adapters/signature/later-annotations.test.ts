// @module-tag premerge

import { describe, expect, it } from "vitest";
import { startCheckBudget } from "#functions/adapters/signature/revisions/check-budget.ts";
import {
  hasHiddenSignature,
  isChangedAfterSigning,
} from "#functions/adapters/signature/revisions/compare-revisions.ts";
import { openPdf } from "#functions/adapters/signature/revisions/pdf-revision.ts";
import { appendObjects, makePdf, makeStream, type PdfObjectBodies } from "../inspection/make-pdf.ts";

const aPage = (annotations = "", contents = "") =>
  `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Annots [4 0 R 5 0 R ${annotations}] /Contents [9 0 R ${contents}] >>`;
const aStream = (operators: string) => makeStream("", Buffer.from(operators));
const aWidget = (entries: string, rect = "0 0 9 9") => `<< /Subtype /Widget /Rect [${rect}] ${entries} >>`;

const noteEntries = { Subtype: "/Widget", Rect: "[0 0 9 9]", Parent: "6 0 R" };
const aNote = (changes = {}) =>
  `<< ${Object.entries({ ...noteEntries, ...changes })
    .map(([key, value]) => `/${key} ${value}`)
    .join(" ")} >>`;

const aSecondPage = (entries: string) => `<< /Type /Page /Parent 2 0 R /Annots [13 0 R 14 0 R] ${entries} >>`;

const first = makePdf({
  2: "<< /Kids [3 0 R 12 0 R] /MediaBox [0 0 595 842] >>",
  3: aPage(),
  4: aNote(),
  5: aWidget("/FT /Sig /T (clerk) /AP << /N 7 0 R >>"),
  6: "<< /FT /Tx /V (Lan) >>",
  7: aStream("0 0 9 9 re f"),
  8: aStream("q Q"),
  9: aStream("0 0 5 5 re f"),
  12: aSecondPage("/CropBox [0 0 595 842]"),
  13: aWidget("/FT /Sig /T (witness)"),
  // A signature that locks a form refers to the catalog, and so to everything that later signers add.
  14: aWidget("/FT /Sig /V << /ByteRange [0 1 2 3] /Reference [<< /Data 1 0 R >>] >>"),
});
const open = (pdf: Buffer) => openPdf(pdf, startCheckBudget());

/** Appends `bodies` with object 20, a signature that claims to cover them. */
function sign(bodies: PdfObjectBodies): Buffer {
  const withLength = (length: number) =>
    appendObjects(first, { ...bodies, 20: `<< /ByteRange [0 1 2 ${String(length - 2).padStart(9, "0")}] >>` });
  return withLength(withLength(2).length);
}

function isChangedBySigner(bodies: PdfObjectBodies, isBlank = false): boolean {
  const pdf = sign(bodies);
  return isChangedAfterSigning(open(pdf), [first.length, pdf.length], isBlank);
}
const adding = (annotation: string) => ({ 3: aPage("10 0 R"), 10: annotation });

describe("a later signer", () => {
  it.each<[string, PdfObjectBodies]>([
    ["write a note again as it was", { 4: aNote() }],
    ["fill the field that waits for her", { 5: aWidget("/FT /Sig /T (clerk) /V 20 0 R") }],
    ["add a field with a parent", { ...adding(aWidget("/Parent 11 0 R")), 11: "<< /FT /Sig /V 20 0 R >>" }],
    ["cover 14% of the page", adding(aWidget("/FT /Sig /V 20 0 R", "0 0 595 118"))],
    ["prepare a field that draws nothing", adding(aWidget("/FT /Sig /MK << /BG [] >> /AP << /N 8 0 R >>"))],
  ])("may %s", (_what, bodies) => {
    expect(isChangedBySigner(bodies)).toBe(false);
  });

  it.each(["Subtype", "Rect", "Contents", "AP", "AS", "F", "C", "IC", "CA", "MK", "OC", "V"])(
    "may not change a note's %s",
    (key) => {
      expect(isChangedBySigner({ 4: aNote({ [key]: "[1 1 8 8]" }) })).toBe(true);
    },
  );

  it.each<[string, PdfObjectBodies]>([
    ["change a text field's value", { 6: "<< /FT /Tx /V (Mai) >>" }],
    ["cut the second page", { 12: aSecondPage("/CropBox [0 0 595 842] /MediaBox [0 400 595 842]") }],
    ["turn the second page", { 12: aSecondPage("/Rotate 90") }],
    ["cover 16% of the page", adding(aWidget("/FT /Sig /V 20 0 R", "0 0 595 135"))],
    ["pass a text field off as her signature", adding(aWidget("/FT /Tx /V 20 0 R"))],
    ["pass a note off as her signature", adding("<< /Subtype /FreeText /Rect [0 0 9 9] /FT /Sig /V 20 0 R >>")],
    ["remove a field that waits for another", { 5: aWidget("/FT /Sig /T (head) /V 20 0 R") }],
    ["prepare a field with several looks", adding(aWidget("/FT /Sig /AP << /N << /On 7 0 R >> >>"))],
    [
      "give a field a signature that does not exist",
      { 5: aWidget("/FT /Sig /T (clerk) /AP << /N 7 0 R >> /V << /ByteRange [0 1 2 3] >>") },
    ],
  ])("may not %s", (_what, bodies) => {
    expect(isChangedBySigner(bodies)).toBe(true);
  });
});

describe("the letterhead of a blank paper", () => {
  const typeAt = (y: number) => ({ 3: aPage("", "10 0 R"), 10: aStream(`BT 90 ${y} Td (47) Tj ET`) });

  it.each<[string, PdfObjectBodies, boolean]>([
    ["text within it", typeAt(700), false],
    ["text below it", typeAt(699), true],
    ["a note within it", adding(aNote({ Rect: "[0 700 9 720]" })), false],
    ["a note that reaches below it", adding(aNote({ Rect: "[0 720 9 699]" })), true],
  ])("gets %s from a later signer", (_what, bodies, isChanged) => {
    expect(isChangedBySigner(bodies, true)).toBe(isChanged);
  });

  it("may get a font for the number", () => {
    const withFonts = (fonts: string) => aPage().replace("/Annots", `/Resources << /Font << ${fonts} >> >> /Annots`);
    const blank = appendObjects(first, { 3: withFonts("/Old 6 0 R") });
    const isChanged = (fonts: string) => {
      const pdf = appendObjects(blank, { 3: withFonts(fonts) });
      return isChangedAfterSigning(open(pdf), [blank.length, pdf.length], true);
    };
    expect([isChanged("/Old 6 0 R /New 4 0 R"), isChanged("/Old 4 0 R")]).toEqual([false, true]);
  });

  it("may not be filled in without a signature", () => {
    expect(isChangedAfterSigning(open(appendObjects(first, typeAt(700))), [first.length], true)).toBe(true);
  });
});

it.each([
  ["<< /Pages 2 0 R >>", false],
  ["<< /Pages 3 0 R >>", true],
])("an update that names the new catalog %s is an edit: %s", (catalog, isChanged) => {
  const text = appendObjects(first, { 30: catalog }).toString("latin1");
  const pdf = Buffer.from(text.replace(/(.*)\/Root 1 /su, "$1/Root 30 "), "latin1");
  expect(isChangedAfterSigning(open(pdf), [first.length], false)).toBe(isChanged);
});

it("white space after the last signature changes nothing", () => {
  expect(isChangedAfterSigning(open(Buffer.concat([first, Buffer.alloc(2000)])), [first.length], false)).toBe(false);
});

it.each(["<< /ByteRange [0 1 2 3] >>", "<< /V << /ByteRange [0 1 2 3] >> >>"])(
  "%s is a hidden signature unless its range was found",
  (body) => {
    const file = open(makePdf({ 4: body, 5: "[1]" }));
    expect([hasHiddenSignature(file, []), hasHiddenSignature(file, [5])]).toEqual([true, false]);
  },
);
