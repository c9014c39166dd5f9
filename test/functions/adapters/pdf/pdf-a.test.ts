// @module-tag premerge

import { unzlibSync, zlibSync } from "fflate";
import type * as mupdf from "mupdf";
import { PDFArray, PDFDict, PDFDocument, PDFName, PDFRawStream, PDFString } from "pdf-lib";
import { beforeAll, describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { DecisionDocument } from "#schemas/documents/document.ts";
import { pdfAChecks, findPdfAViolations } from "./archive-clauses.ts";
import { createInMemorySigner } from "./in-memory-signer.ts";
import { openPdf } from "./pdf-objects.ts";
import { medalDecision } from "./sample-decisions.ts";
import { templates } from "./templates.ts";

const name = (text: string) => PDFName.of(text);

/** Returns every dictionary that has `key`, including stream dictionaries. */
const dictsWithKey = ({ context }: PDFDocument, key: string): PDFDict[] =>
  context.enumerateIndirectObjects().flatMap(([, entry]) => {
    const dict = entry instanceof PDFRawStream ? entry.dict : entry;
    return dict instanceof PDFDict && dict.has(name(key)) ? [dict] : [];
  });

const findByRole = (document: PDFDocument, roleName: string) =>
  dictsWithKey(document, "S").find((entry) => entry.get(name("S")) === name(roleName))!;

/** Rewrites the first page's content stream. */
const rewriteFirstPage = (document: PDFDocument, change: (content: string) => string) => {
  const page = document.getPage(0);
  const content = page.node.lookup(name("Contents"));
  const before = (content instanceof PDFArray ? content.lookup(0) : content) as PDFRawStream;
  const text = Buffer.from(unzlibSync(before.contents)).toString("latin1");
  const bytes = zlibSync(Buffer.from(change(text), "latin1"));
  const stream = document.context.stream(bytes, { Filter: "FlateDecode" });
  page.node.set(name("Contents"), document.context.register(stream));
};

const violations: Readonly<Record<string, (document: PDFDocument) => unknown>> = {
  "6.1.3 identifier": ({ context }) => delete context.trailerInfo.ID,
  "6.1.7 streams are internal and Flate-compressed": (document) => {
    dictsWithKey(document, "Length1")[0]!.set(name("F"), PDFString.of("elsewhere"));
  },
  "6.2.3 output intent with a profile": ({ catalog }) => catalog.delete(name("OutputIntents")),
  "6.2.4 no colours but grey and RGB": (document) => {
    rewriteFirstPage(document, (text) => text.replace("EMC", "0 0 0 1 k EMC"));
  },
  "6.2.10 transparency groups declare a colour space": (document) => document.getPage(0).node.delete(name("Group")),
  "6.2.11.4 fonts embedded": (document) => dictsWithKey(document, "FontFile2")[0]!.delete(name("FontFile2")),
  "6.2.11.5 widths as in the font": (document) => {
    const widths = dictsWithKey(document, "W")
      .find((entry) => entry.has(name("CIDToGIDMap")))!
      .lookup(name("W"), PDFArray);
    widths.lookup(1, PDFArray).set(0, document.context.obj(999));
  },
  "6.2.11.7 every glyph maps to Unicode": (document) => {
    rewriteFirstPage(document, (text) => text.replace(/<[0-9a-f]{4}/u, "<0000"));
  },
  "6.3 annotations are printable and have an appearance": (document) =>
    dictsWithKey(document, "AP")[0]!.delete(name("AP")),
  "6.4 no dynamic forms": ({ catalog, context }) => {
    catalog.lookup(name("AcroForm"), PDFDict).set(name("NeedAppearances"), context.obj(true));
  },
  "6.5 no actions": ({ catalog, context }) => {
    catalog.set(name("OpenAction"), context.obj({ S: "JavaScript", JS: PDFString.of("1") }));
  },
  "6.6.2 uncompressed metadata": ({ catalog }) => catalog.delete(name("Metadata")),
  "6.6.3 Info dictionary matches XMP": (document) => {
    document.setTitle("Khác");
  },
  "6.7.2 marked": ({ catalog }) => catalog.delete(name("MarkInfo")),
  "6.7.2 nothing painted is unmarked": (document) => {
    rewriteFirstPage(document, (text) => `${text}\n0 0 m 9 9 l S`);
  },
  "6.7.3 every MCID has a structure element": (document) => {
    rewriteFirstPage(document, (text) => text.replace(/MCID \d+/u, "X 0"));
  },
  "6.7.3 structure elements have standard roles": (document) => {
    findByRole(document, "H1").set(name("S"), name("Big"));
  },
  "6.7.3 table rows contain only cells": (document) => {
    findByRole(document, "TD").set(name("S"), name("P"));
  },
  "6.7.3 figures have alt text": (document) => findByRole(document, "Figure").delete(name("Alt")),
  "6.7.4 language": ({ catalog }) => catalog.delete(name("Lang")),
  "6.8 attachments declare their type and relationship": (document) =>
    dictsWithKey(document, "AFRelationship")[0]!.delete(name("AFRelationship")),
};

describe("PDF/A-3 conformance", () => {
  let pdf: Uint8Array;
  beforeAll(async () => {
    pdf = await drawDecision(medalDecision(3));
  });

  it.each(Object.entries(templates))("the %s template satisfies every clause", async (_, draw) => {
    expect(findPdfAViolations(await draw())).toEqual([]);
  });

  it("a document satisfies every clause after one and two signatures", async () => {
    const facts = { at: "2023-01-08T03:04:05.000Z", reason: "Ban hành", name: "Liên minh" };
    const once = await signPdf({ pdf, signer: createInMemorySigner(), ...facts });
    const twice = await signPdf({ pdf: once, signer: createInMemorySigner(), ...facts });
    expect(findPdfAViolations(once)).toEqual([]);
    expect(findPdfAViolations(twice)).toEqual([]);
  });

  it.each(Object.entries(violations))("detects a violation of %s", async (clause, corrupt) => {
    const document = await PDFDocument.load(pdf, { updateMetadata: false });
    corrupt(document);
    const bytes = await document.save({ updateFieldAppearances: false });
    expect(Object.keys(pdfAChecks)).toContain(clause);
    expect(findPdfAViolations(bytes)).toContain(clause);
  });

  it("a document embeds its data as JSON", () => {
    const document = openPdf(pdf);
    const [file] = Object.values(document.getEmbeddedFiles());
    const data: unknown = JSON.parse(file!.get("EF", "F").readStream().asString());
    expect(DecisionDocument.parse(data)).toEqual(medalDecision(3));
  });

  it("the structure tree follows reading order, lists table cells by row and omits repeated content", () => {
    const document = openPdf(pdf);
    const roles: string[] = [];
    const walk = (element: mupdf.PDFObject) => {
      if (!element.isDictionary() || !element.get("S").isName()) return;
      roles.push(element.get("S").asName());
      const kids = element.get("K");
      if (kids.isArray())
        kids.forEach((kid) => {
          walk(kid);
        });
      else walk(kids);
    };
    walk(document.getTrailer().get("Root", "StructTreeRoot", "K"));
    const text = roles.join(" ");
    expect(text).toMatch(/^Document P P P P P P P H1 P P P P P H2 P P P P P P L LI LBody/u);
    expect(text).toMatch(/Figure P Form P H1 P Table TR TH TH TH( TR TD TD TD){3}$/u);
  });
});
