import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { textArea } from "#functions/adapters/pdf/drawing/measures.ts";
import { paginate } from "#functions/adapters/pdf/layout/draw-pages.ts";
import type { LayoutBlock } from "#functions/adapters/pdf/layout/layout-block.ts";
import { layoutParagraph } from "#functions/adapters/pdf/layout/text-block.ts";
import { breakBalancedLines, type TextRun, breakLines } from "#functions/adapters/pdf/layout/typeset.ts";
import { vietnameseLetters } from "../sample-decisions.ts";

const letters = fc.constantFrom(...vietnameseLetters, ...Array.from("0123456789-/.,;()“”"));
const wording = fc.array(fc.string({ unit: letters, minLength: 1, maxLength: 90 }), {
  minLength: 1,
  maxLength: 40,
});
const runs = fc.array(
  fc.record({
    text: fc
      .tuple(wording, fc.constantFrom("", " "), fc.constantFrom("", " "))
      .map(([parts, before, after]) => before + parts.join(" ") + after),
    style: fc.constantFrom("regular", "bold", "italic"),
    size: fc.constantFrom(11, 13, 14),
  }),
  { minLength: 1, maxLength: 4 },
) satisfies fc.Arbitrary<TextRun[]>;

describe("lines", () => {
  it("never exceed their box, and never drop, add or hyphenate text", async () => {
    await fc.assert(
      fc.property(runs, fc.integer({ min: 60, max: 480 }), fc.boolean(), (text, width, indented) => {
        const indent = indented ? 36 : 0;
        const lines = breakLines(text, width, indent);
        lines.forEach((line, index) => {
          expect(line.width).toBeLessThanOrEqual(width - (index === 0 ? indent : 0) + 0.001);
        });
        const typesetText = lines.flatMap((line) => line.words.map((word) => word.text)).join("");
        expect(typesetText).toBe(text.map((run) => run.text.replaceAll(" ", "")).join(""));
      }),
      { numRuns: 300 },
    );
  });

  it("break between words only, unless a word is wider than the line", () => {
    const text = "Liên minh Hợp tác xã Việt Nam tặng Cờ thi đua";
    const lines = breakLines([{ text, style: "regular", size: 14 }], 100);
    expect(lines.map((line) => line.words.map((word) => word.text).join(" "))).toEqual([
      "Liên minh Hợp",
      "tác xã Việt Nam",
      "tặng Cờ thi đua",
    ]);
  });

  it("of a heading keep a date on one line if it fits and break it otherwise", () => {
    const text = "(Kèm theo Quyết định số 178/QĐ-LMHTXVN ngày 18 tháng 5 năm 2021 của Chủ tịch)";
    const linesAt = (width: number) =>
      breakBalancedLines([{ text, style: "italic", size: 14 }], width).map((line) =>
        line.words.map((word) => word.text).join(" "),
      );
    for (const width of [460, 300, 220]) {
      expect(linesAt(width).join("\n")).toContain("ngày\u00a018\u00a0tháng\u00a05\u00a0năm\u00a02021");
    }
    expect(linesAt(90).join(" ")).toContain("ngày 18 tháng 5 năm 2021");
  });

  it.each([
    ["after a comma", ["Giám đốc, HTX Nông nghiệp - Dịch vụ Hương Sen,", "xã Đak Đoa, tỉnh Gia Lai"]],
    [
      "after a dash, if a clause is too long",
      ["Tổ sản xuất rau an toàn số 2 -", "Hợp tác xã Nông nghiệp Hương Sen, Gia Lai"],
    ],
    ["inside a clause that is too long", ["Giám đốc, Hợp tác xã Nông nghiệp và", "Dịch vụ tổng hợp Hương Sen Đak Đoa"]],
    [
      "inside a clause, to save a line",
      ["Phó Giám đốc phụ trách, HTX Nông nghiệp và", "Dịch vụ Hương Sen, thành phố Buôn Ma Thuột"],
    ],
  ])("of a centred text break %s", (_, rows) => {
    const lines = breakBalancedLines([{ text: rows.join(" "), style: "regular", size: 16 }], 350);
    const printed = lines.map(({ words }) => words.map(({ text }) => text).join(" "));
    expect(printed.map((row) => row.replaceAll("\u00a0", " "))).toEqual(rows);
  });

  it("do not separate a bold word from the comma after it", () => {
    const lines = breakLines(
      [
        { text: "aaaa bbbb", style: "bold", size: 14 },
        { text: ", cccc", style: "regular", size: 14 },
      ],
      62,
    );
    expect(lines.map((line) => line.words.map((word) => word.text))).toEqual([["aaaa"], ["bbbb", ","], ["cccc"]]);
  });
});

describe("pages", () => {
  it("never end with a line that introduces the next page's content", () => {
    const text = (wording: string) => layoutParagraph([{ text: wording, style: "regular", size: 14 }]);
    const [lead, item] = [text("Trả lại hồ sơ để bổ sung:"), text("1. HTX số 1.")];
    for (let before = 0; before < 60; before += 1) {
      const filling = Array.from({ length: before }, () => text("Một dòng.")).flat();
      const pages = paginate([...filling, ...lead, ...item]);
      const last = pages
        .at(-1)
        ?.slice(-2)
        .map(({ block }) => block);
      expect(last).toEqual([...lead, ...item]);
    }
  });

  const piece = fc.record({
    height: fc.integer({ min: 1, max: 300 }),
    gap: fc.integer({ min: 0, max: 30 }),
    keep: fc.boolean(),
  });

  it("contain every piece once, in order, without overlap and inside the margins", async () => {
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 80 }), (sizes) => {
        const pieces = sizes.map((size): LayoutBlock => ({ ...size, draw: () => undefined }));
        const pages = paginate(pieces);
        expect(pages.flat().map((placed) => placed.block)).toEqual(pieces);
        for (const page of pages) {
          let below: number = textArea.top;
          for (const { top, block: placed } of page) {
            expect(top).toBeGreaterThanOrEqual(below);
            below = top + placed.height;
          }
          expect(below).toBeLessThanOrEqual(textArea.bottom + 0.001);
        }
      }),
    );
  });

  it("honour keep-with-next and repeat a table's header", () => {
    const draw = () => undefined;
    const head: LayoutBlock = { height: 20, draw };
    const rows = Array.from({ length: 50 }, (): LayoutBlock => ({ height: 100, head, draw }));
    const heading: LayoutBlock = { height: 40, keep: true, draw };
    const pages = paginate([heading, { ...head, keep: true }, ...rows]);
    expect(pages.every((page, index) => page[index === 0 ? 1 : 0]?.block.height === 20)).toBe(true);

    const [first, second] = paginate([{ height: 700, draw }, heading, { height: 30, draw }]);
    expect(first).toHaveLength(1);
    expect(second).toHaveLength(2);
  });
});
