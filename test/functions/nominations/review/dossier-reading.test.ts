import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { DossierReading } from "#functions/nominations/dossier/view/dossier-reading.page.tsx";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { renderPage } from "#test/support/render-component.tsx";

const merit = "Liên kết 45 hộ";
const nomination = aDraft({ merit, achievements: merit });
const filesIn = (...slots: Slot[]) => slots.map((slot) => anAcceptedFile(nomination.id, slot));

const render = (overrides: Partial<Parameters<typeof DossierReading>[0]> = {}) =>
  parse(
    renderPage(DossierReading, {
      award: nomination.award,
      nomination,
      dossier: buildDossierVersion({ nomination, files: [], at: nomination.since }, () => "0".repeat(64)),
      merit,
      concerns: [],
      files: [],
      at: "/files",
      scores: undefined,
      pledge: undefined,
      history: [],
      results: [],
      ...overrides,
    }),
  );

it("says the merit line once", () => {
  expect(render().textContent.split(merit)).toHaveLength(2);
});

it("draws a meter only for a score that was given", () => {
  const page = render({ nomination: { ...nomination, appraisedScore: 0 } });
  expect(page.querySelectorAll(".scores dt").map(({ text }) => text)).toEqual(["Thẩm định"]);
});

it("puts an earlier award into the summary, and the same award twice into a notice", () => {
  const page = render({
    concerns: [
      { kind: "same-award", year: 2022 },
      { kind: "earlier-awards", awards: [{ award: "MERIT_CHAIR", year: 2019 }] },
    ],
  });
  expect(page.querySelectorAll(".notice li").map(({ text }) => text)).toEqual([expect.stringContaining("Năm 2022")]);
  expect(page.querySelector(".glance")?.text).toMatch(/Đã được tặng 1 lần.*2019/u);
});

it.each(["achievement-report", "whole-dossier"] as const)("opens only the first file of the %s", (slot) => {
  const report = render({ files: filesIn("submission-letter", slot, slot, slot), opensReport: true }).querySelector(
    ".fold",
  )!;
  expect(report.hasAttribute("data-opens-when-wide")).toBe(true);
  expect(report.querySelectorAll(".viewer")).toHaveLength(3);
  expect(report.querySelector("details")?.querySelectorAll(".viewer")).toHaveLength(2);
});

it.each([
  { slots: ["achievement-report"], opensReport: false, opens: true },
  { slots: ["whole-dossier"], opensReport: false, opens: true },
  { slots: ["achievement-report", "achievement-report"], opensReport: false, opens: false },
  { slots: ["minutes"], opensReport: false, opens: false },
  { slots: ["achievement-report"], opensReport: true, opens: false },
] as const)("unfolds $slots on a phone (beside a form: $opensReport): $opens", ({ slots, opensReport, opens }) => {
  const page = render({ files: filesIn(...slots), opensReport });
  expect(page.querySelector("[data-opens-when-narrow]") !== null).toBe(opens);
});

it("opens no file by itself on a voter's or the signer's wide screen", () => {
  expect(render({ files: filesIn("achievement-report") }).querySelector("[data-opens-when-wide]")).toBeNull();
});
