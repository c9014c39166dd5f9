// @module-tag premerge

import * as mupdf from "mupdf";
import { beforeAll, describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { corruptDecision, corruptions } from "./corrupt-decision.ts";
import { findSignaturePage, layoutRules } from "./decree-layout.ts";
import { findTypographyProblems, appendixRules, firstPageRules, lastPageRules } from "./decree-typography.ts";
import { findLine, bodyLines } from "./page-measurements.ts";
import { renderPages, wholePage, type RenderedPage } from "./render-pages.ts";
import { flagDecision, medalDecision } from "./sample-decisions.ts";

const [article, ...rest] = flagDecision().articles as [DecisionDocument["articles"][0]];
const decisionListing = (names: readonly string[]) =>
  flagDecision({ articles: [{ ...article, awardees: names.map((name) => ({ name })) }, ...rest] });
const long = "Hợp tác xã nông nghiệp công nghệ cao và dịch vụ tổng hợp ".repeat(5).slice(0, 200);

/** One sample of each decision layout. */
const decisions: Readonly<Record<string, DecisionDocument>> = {
  "one awardee": decisionListing(["Hợp tác xã đan len Quý Anh"]),
  "twenty awardees in the text": decisionListing(Array.from({ length: 20 }, (_, index) => `Hợp tác xã ${index}`)),
  "names of 200 characters": decisionListing([long, "Ẫ".repeat(200), long]),
  "419 in a list, KT.": medalDecision(419),
  "a draft": flagDecision({ mode: "draft", number: null, date: null }),
};

const signatureRules = ({ signature: { above, instead, title, name } }: DecisionDocument) =>
  lastPageRules(above ?? instead ?? title, title, name);

describe.each(Object.entries(decisions))("%s: conforms to Decree 30/2020", (_, decision) => {
  let pages: RenderedPage[];
  beforeAll(async () => {
    pages = renderPages(await drawDecision(decision), 120);
  });

  it.each(firstPageRules(decision.authority))("$clause: $what is set in $cut at $sizes points", (component) => {
    expect(findTypographyProblems(pages[0]!, component)).toEqual([]);
  });

  it.each(signatureRules(decision))("$clause: $what is set in $cut at $sizes points", (component) => {
    expect(findTypographyProblems(findSignaturePage(pages), component)).toEqual([]);
  });

  it.each(layoutRules)("$clause: $what is within its range", ({ measure, min, max }) => {
    const measured = measure(pages);
    expect(measured.length).toBeGreaterThan(0);
    expect(measured.filter((value) => !isWithin(value, min, max))).toEqual([]);
  });

  it("II.6: each legal basis ends with a semicolon, the last with a full stop, and the body with ./.", () => {
    const text = bodyLines(pages)
      .flat()
      .map((line) => line.text.trim())
      .join(" ");
    const [bases = ""] = text.split(/ ?Điều 1\./u);
    const ends = bases.split(/(?=Căn cứ|Theo đề nghị)/u).map((basis) => basis.trim().at(-1));
    expect(ends).toEqual([";", ";", ";", "."]);
    expect(text).toMatch(/[^\s.]\.\/\.$/u);
  });

  it("I.7: the page number is centred in the top margin, upright, at 13 to 14 points", () => {
    for (const page of pages) {
      const digits = page.letters.filter(({ top, text }) => top < 18 && text.trim() !== "");
      if (page === pages[0]) expect(digits).toEqual([]);
      for (const { size, font, bottom } of digits) {
        expect(isWithin(size, 13, 14)).toBe(true);
        expect(font).toMatch(/Tinos-regular$/u);
        expect(bottom).toBeLessThan(20);
      }
      if (digits.length === 0) continue;
      expect((digits[0]!.left + digits.at(-1)!.right) / 2).toBeCloseTo(111, 0);
    }
  });
});

describe("the appendix of a decision conforms to Decree 30/2020", () => {
  let pages: RenderedPage[];
  beforeAll(async () => {
    pages = renderPages(await drawDecision(medalDecision(40))).slice(1);
  });

  it.each(appendixRules)("$clause: $what is set in $cut at $sizes points", (component) => {
    expect(findTypographyProblems(pages[0]!, component)).toEqual([]);
  });

  it("III.1: has a centred heading, its own page numbers and a repeated table header", () => {
    for (const start of ["Phụ lục", "DANH SÁCH", "(Kèm theo"]) {
      const { left, right } = findLine(pages[0]!, start);
      expect((left + right) / 2).toBeCloseTo(111, 0);
    }
    const numbers = pages.map(({ lines }) => lines.find(({ top }) => top < 17)?.text.trim());
    expect(numbers).toEqual([undefined, "2", "3"]);
    for (const page of pages) expect(findLine(page, "Họ và tên").right).toBeGreaterThan(0);
  });
});

describe("the seal conforms to Decree 30/2020, II.8", () => {
  it("is red, full size, and covers the left third of the blue signature", async () => {
    const decision = flagDecision({ mode: "configured" });
    const seal = solidPng([1, 0, 0]);
    const signature = solidPng([0, 0, 1]);
    const [alone] = renderPages(await drawDecision(decision, { signature }), 150);
    const [both] = renderPages(await drawDecision(decision, { signature, seal }), 150);
    const blue = alone!.bounds(wholePage, "blue")!;
    const red = both!.bounds(wholePage, "red")!;
    expect(red.right - red.left).toBeCloseTo(36, 0);
    expect(red.bottom - red.top).toBeCloseTo(36, 0);
    expect((red.right - blue.left) / (blue.right - blue.left)).toBeCloseTo(1 / 3, 1);
    expect(red.left).toBeLessThan(blue.left);
    expect((red.top + red.bottom) / 2).toBeCloseTo((blue.top + blue.bottom) / 2, 0);
  });
});

describe("zero-padding of numbers and dates conforms to Decree 30/2020, II.3 and II.4", () => {
  it.each([
    [5, "2019-05-08", "Số: 05/QĐ-LMHTXVN", "ngày 08 tháng 5 năm 2019"],
    [9, "2023-01-31", "Số: 09/QĐ-LMHTXVN", "ngày 31 tháng 01 năm 2023"],
    [10, "2023-02-09", "Số: 10/QĐ-LMHTXVN", "ngày 09 tháng 02 năm 2023"],
    [178, "2023-03-10", "Số: 178/QĐ-LMHTXVN", "ngày 10 tháng 3 năm 2023"],
  ])("number %d dated %s is printed as %s, %s", async (number, date, numbered, dated) => {
    const [page] = renderPages(await drawDecision(flagDecision({ number, date })));
    const texts = page!.lines.map(({ text }) => text.trim());
    expect(texts).toContain(numbered);
    expect(texts).toContain(`Hà Nội, ${dated}`);
  });
});

describe("the layout checks", () => {
  it("each fail for at least one deliberately corrupted decision", async () => {
    const decision = medalDecision(1);
    const pdf = await drawDecision(decision);
    const failed = new Set<string>();
    for (const corruption of Object.values(corruptions)) {
      const pages = renderPages(await corruptDecision(pdf, corruption), 60);
      for (const check of failedChecks(pages, decision)) failed.add(check);
    }
    expect(allCheckNames(decision).filter((row) => !failed.has(row))).toEqual([]);
    expect(failedChecks(renderPages(pdf, 150), decision)).toEqual([]);
  });
});

const allCheckNames = (decision: DecisionDocument) => [
  ...[...firstPageRules(decision.authority), ...signatureRules(decision), ...appendixRules].flatMap((check) => [
    `size of ${check.what}`,
    `cut of ${check.what}`,
  ]),
  ...layoutRules.map(({ what }) => what),
];

const failedChecks = (pages: readonly RenderedPage[], decision: DecisionDocument): string[] => {
  const problems = (
    [
      [pages[0]!, firstPageRules(decision.authority)],
      [pages[0]!, signatureRules(decision)],
      [pages[1]!, appendixRules],
    ] as const
  ).flatMap(([page, components]) =>
    components.flatMap((check) =>
      measureOrEmpty(() => findTypographyProblems(page, check)).flatMap((problem) => [
        ...(problem.endsWith(" pt") ? [`size of ${check.what}`] : []),
        ...(problem.includes("Tinos") ? [`cut of ${check.what}`] : []),
      ]),
    ),
  );
  const misplaced = layoutRules.filter(({ measure, min, max }) =>
    measureOrEmpty(() => measure(pages)).some((value) => !isWithin(value, min, max)),
  );
  return [...problems, ...misplaced.map(({ what }) => what)];
};

/** Ignores a measurement that throws: a missing component does not prove that its check works. */
const measureOrEmpty = <T>(measure: () => readonly T[]): readonly T[] => {
  try {
    return measure();
  } catch {
    return [];
  }
};

const isWithin = (value: number, min: number, max: number) => value >= min && value <= max;

/** Returns a single-colour square PNG. */
const solidPng = (colour: mupdf.Color) => {
  const pixmap = new mupdf.Pixmap(mupdf.ColorSpace.DeviceRGB, [0, 0, 20, 20], true);
  pixmap.clear();
  const path = new mupdf.Path();
  path.rect(0, 0, 20, 20);
  const { identity } = mupdf.Matrix;
  const device = new mupdf.DrawDevice(identity, pixmap);
  device.fillPath(path, false, identity, mupdf.ColorSpace.DeviceRGB, colour, 1);
  device.close();
  return pixmap.asPNG();
};
