import {
  readGlyphAdvances,
  readPageContent,
  fontDescriptors,
  structureElements,
  hasPath,
  isInvisible,
  arrayItems,
  readPdf,
  objectsOfType,
  type ParsedPdf,
} from "./pdf-objects.ts";

const standardRoles = new Set([
  "Document",
  "H1",
  "H2",
  "P",
  "L",
  "LI",
  "LBody",
  "Table",
  "TR",
  "TH",
  "TD",
  "Figure",
  "Form",
]);

/** Returns the page content outside all marked-content sequences, where nothing may be painted. */
const unmarkedContent = (content: string) => {
  let depth = 0;
  const outside: string[] = [];
  for (const line of content.split("\n")) {
    if (/ (BDC|BMC)$/u.test(line)) depth++;
    else if (line === "EMC") depth--;
    else if (depth === 0) outside.push(line);
  }
  return outside.join("\n");
};

/**
 * Checks for the ISO 19005-3 (PDF/A-3 level A) clauses that can be verified from a file's objects,
 * keyed by clause.
 */
export const pdfAChecks: Readonly<Record<string, (pdf: ParsedPdf) => boolean>> = {
  "6.1.2 header and binary mark": ({ bytes }) =>
    /^%PDF-1\.[0-7]\n%[\x80-\xff]{4}/u.test(bytes.subarray(0, 20).toString("latin1")),
  "6.1.3 identifier": ({ trailer }) => arrayItems(trailer.get("ID")).length === 2,
  "6.1.3 not encrypted": ({ trailer }) => !hasPath(trailer, "Encrypt"),
  "6.1.3 no data after EOF": ({ bytes }) => /%%EOF\s?$/u.test(bytes.subarray(-8).toString("latin1")),
  "6.1.7 streams are internal and Flate-compressed": ({ objects }) =>
    objects.every(
      (entry) =>
        !entry.isStream() ||
        (!hasPath(entry, "F") && (!hasPath(entry, "Filter") || entry.get("Filter").asName() === "FlateDecode")),
    ),
  "6.2.3 output intent with a profile": ({ catalog }) => {
    const intent = catalog.get("OutputIntents", 0);
    if (intent.isNull() || intent.get("S").asName() !== "GTS_PDFA1") return false;
    const profile = intent.get("DestOutputProfile");
    const icc = Buffer.from(profile.readStream().asUint8Array());
    const isRgb = icc.toString("latin1", 12, 20) === "mntrRGB " && profile.get("N").asNumber() === 3;
    return isRgb && icc.readUInt32BE(0) === icc.length && icc.toString("latin1", 36, 40) === "acsp";
  },
  "6.2.4 no colours but grey and RGB": ({ pages }) =>
    pages.every((page) => !/\s(k|K|cs|CS|sc|SC|scn|SCN)\s/u.test(readPageContent(page))),
  "6.2.10 transparency groups declare a colour space": ({ pages }) =>
    pages.every((page) => hasPath(page, "Group") && page.get("Group", "CS").asName() === "DeviceRGB"),
  "6.2.11.4 fonts embedded": (pdf) =>
    fontDescriptors(pdf).length > 0 && fontDescriptors(pdf).every((entry) => hasPath(entry, "FontFile2")),
  "6.2.11.5 widths as in the font": (pdf) =>
    pdf.objects
      .filter((entry) => entry.isDictionary() && hasPath(entry, "CIDToGIDMap"))
      .every((font) => {
        const file = font.get("FontDescriptor", "FontFile2").readStream().asUint8Array();
        const advance = readGlyphAdvances(Buffer.from(file));
        const widths = arrayItems(font.get("W"));
        return widths.every(
          (entry, index) =>
            !entry.isArray() ||
            arrayItems(entry).every(
              (width, offset) =>
                Math.abs(width.asNumber() - advance((widths[index - 1]?.asNumber() ?? 0) + offset)) < 1,
            ),
        );
      }),
  "6.2.11.7 every glyph maps to Unicode": ({ objects, pages }) => {
    const fonts = objects.filter((entry) => entry.isDictionary() && hasPath(entry, "DescendantFonts"));
    if (!fonts.every((font) => hasPath(font, "ToUnicode"))) return false;
    const known = new Set(
      fonts.flatMap((font) =>
        [
          ...font
            .get("ToUnicode")
            .readStream()
            .asString()
            .matchAll(/^<(\w{4})> </gmu),
        ].map(([, code]) => code),
      ),
    );
    const shown = pages.flatMap((page) =>
      [...readPageContent(page).matchAll(/<([0-9a-f]{4,})>/gu)].flatMap(([, hex]) => hex!.match(/.{4}/gu) ?? []),
    );
    return shown.length > 0 && shown.every((code) => known.has(code) && code !== "0000");
  },
  "6.3 annotations are printable and have an appearance": (pdf) =>
    objectsOfType(pdf, "Annot").every(
      (entry) => (entry.get("F").asNumber() & 0x27) === 4 && (hasPath(entry, "AP", "N") || isInvisible(entry)),
    ),
  "6.4 no dynamic forms": ({ catalog }) =>
    !hasPath(catalog, "AcroForm", "XFA") && !hasPath(catalog, "AcroForm", "NeedAppearances"),
  "6.5 no actions": ({ catalog, objects }) =>
    !hasPath(catalog, "OpenAction") &&
    !hasPath(catalog, "Names", "JavaScript") &&
    objects.every((entry) => !entry.isDictionary() || !hasPath(entry, "AA")),
  "6.6.2 uncompressed metadata": ({ catalog }) =>
    hasPath(catalog, "Metadata") && !hasPath(catalog, "Metadata", "Filter"),
  "6.6.3 Info dictionary matches XMP": ({ trailer, xmp }) =>
    ["Title", "Subject", "Author", "Keywords", "Producer", "Creator"].every((key) =>
      xmp.includes(`>${trailer.get("Info", key).asString()}<`),
    ),
  "6.6.4 declares part 3, level A": ({ xmp }) =>
    xmp.includes("<pdfaid:part>3</pdfaid:part>") && xmp.includes("<pdfaid:conformance>A</pdfaid:conformance>"),
  "6.7.2 marked": ({ catalog }) => hasPath(catalog, "MarkInfo") && catalog.get("MarkInfo", "Marked").asBoolean(),
  "6.7.2 nothing painted is unmarked": ({ pages }) =>
    pages.every((page) => !/\b(Tj|TJ|S|f|Do|B)\b/u.test(unmarkedContent(readPageContent(page)))),
  "6.7.3 every MCID has a structure element": ({ catalog, pages }) => {
    const numbers = arrayItems(catalog.get("StructTreeRoot", "ParentTree", "Nums"));
    return pages.every((page) => {
      const marks = [...readPageContent(page).matchAll(/MCID (\d+)/gu)].map(([, id]) => Number(id));
      const position = numbers.findIndex(
        (entry, index) => index % 2 === 0 && entry.asNumber() === page.get("StructParents").asNumber(),
      );
      const parents = arrayItems(numbers[position + 1]!);
      return marks.length === parents.length && parents.every((parent) => hasPath(parent, "S"));
    });
  },
  "6.7.3 structure elements have standard roles": (pdf) =>
    structureElements(pdf).length > 10 &&
    structureElements(pdf).every((entry) => standardRoles.has(entry.get("S").asName())),
  "6.7.3 table rows contain only cells": (pdf) =>
    structureElements(pdf)
      .filter((entry) => entry.get("S").asName() === "TR")
      .every((row) => {
        const cells = arrayItems(row.get("K"));
        return cells.length > 1 && cells.every((cell) => ["TD", "TH"].includes(cell.get("S").asName()));
      }),
  "6.7.3 figures have alt text": (pdf) =>
    structureElements(pdf).every((entry) => entry.get("S").asName() !== "Figure" || hasPath(entry, "Alt")),
  "6.7.4 language": ({ catalog }) => catalog.get("Lang").asString() === "vi-VN",
  "6.8 attachments declare their type and relationship": (pdf) => {
    const files = objectsOfType(pdf, "Filespec");
    const known = arrayItems(pdf.catalog.get("AF")).map((entry) => entry.asIndirect());
    return (
      files.length > 0 &&
      known.length === files.length &&
      files.every(
        (file) =>
          hasPath(file, "F") &&
          hasPath(file, "UF") &&
          file.get("AFRelationship").asName() === "Data" &&
          hasPath(file, "EF", "F", "Subtype"),
      )
    );
  },
};

/** Returns the names of the PDF/A-3 clauses that a file violates. */
export const findPdfAViolations = (file: Uint8Array): string[] => {
  const pdf = readPdf(file);
  return Object.entries(pdfAChecks)
    .filter(([, check]) => !passes(check, pdf))
    .map(([clause]) => clause);
};

/** A check that throws counts as a violation. */
const passes = (check: (pdf: ParsedPdf) => boolean, pdf: ParsedPdf) => {
  try {
    return check(pdf);
  } catch {
    return false;
  }
};
