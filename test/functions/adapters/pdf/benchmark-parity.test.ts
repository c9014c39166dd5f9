// @module-tag premerge

import * as mupdf from "mupdf";
import { expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { renderDecisionWithPdfkit } from "#test/bench/pdf/pdfkit-decision.ts";
import { flagDecision, medalDecision } from "./sample-decisions.ts";

/** Returns a PDF's page count and its sorted characters, which do not depend on line breaks. */
const summariseText = (pdf: Uint8Array) => {
  const document = mupdf.Document.openDocument(pdf, "application/pdf");
  const pages = document.countPages();
  const text = Array.from({ length: pages }, (_, page) =>
    document.loadPage(page).toStructuredText("preserve-whitespace").asText(),
  ).join("");
  return { pages, letters: Array.from(text.replaceAll(/\s/gu, "")).sort().join("") };
};

// Uses configured mode because the PDFKit baseline draws no sample seal or notice.
it.each([
  ["one page", { ...flagDecision(), mode: "configured" } as const],
  ["a list", { ...medalDecision(40), mode: "configured" } as const],
  ["a long list", { ...medalDecision(419), mode: "configured" } as const],
])("the PDFKit benchmark baseline draws the same characters and page count for %s", async (_, decision) => {
  expect(summariseText(await renderDecisionWithPdfkit(decision))).toEqual(summariseText(await drawDecision(decision)));
});
