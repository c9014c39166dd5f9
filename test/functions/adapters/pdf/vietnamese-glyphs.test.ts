// @module-tag premerge

import { readFileSync } from "node:fs";
import * as mupdf from "mupdf";
import { describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { fullWidth } from "#functions/adapters/pdf/drawing/measures.ts";
import type { FontStyle } from "#functions/adapters/pdf/drawing/type-face.ts";
import { createPdfBuilder } from "#functions/adapters/pdf/file/pdf-builder.ts";
import { drawPages, paginate } from "#functions/adapters/pdf/layout/draw-pages.ts";
import { layoutText } from "#functions/adapters/pdf/layout/text-block.ts";
import { renderPages, type RenderedChar, type RenderedPage } from "./render-pages.ts";
import { flagDecision, vietnameseLetters } from "./sample-decisions.ts";

const dotsPerInch = 144;
const files: Record<FontStyle, string> = {
  regular: "400Regular/Tinos_400Regular.ttf",
  bold: "700Bold/Tinos_700Bold.ttf",
  italic: "400Regular_Italic/Tinos_400Regular_Italic.ttf",
  boldItalic: "700Bold_Italic/Tinos_700Bold_Italic.ttf",
};

/**
 * Returns a function that measures a letter's ink when MuPDF draws it from the original font file.
 */
const inkOfOriginal = (style: FontStyle, size: number) => {
  const path = `node_modules/@expo-google-fonts/tinos/${files[style]}`;
  const font = new mupdf.Font("Tinos", readFileSync(path));
  return (letter: string): number => {
    const box: mupdf.Rect = [0, 0, 120, 120];
    const pixmap = new mupdf.Pixmap(mupdf.ColorSpace.DeviceGray, box, false);
    pixmap.clear(255);
    const text = new mupdf.Text();
    const scale = (size * dotsPerInch) / 72;
    text.showString(font, [scale, 0, 0, -scale, 40, 80], letter);
    const device = new mupdf.DrawDevice(mupdf.Matrix.identity, pixmap);
    device.fillText(text, mupdf.Matrix.identity, mupdf.ColorSpace.DeviceGray, [0], 1);
    device.close();
    return pixmap.getPixels().reduce((sum, value) => sum + (255 - value) / 255, 0);
  };
};

const inkAround = (page: RenderedPage, { left, top, right, bottom }: RenderedChar) =>
  page.inkIn({ left: left - 1.5, top: top - 1.5, right: right + 1.5, bottom: bottom + 1 }, "trace");

describe("every Vietnamese letter, in rendered pixels", () => {
  it.each(["regular", "bold", "italic", "boldItalic"] as const)(
    "has the same ink coverage in the %s style as in the original font",
    async (style) => {
      const size = 14;
      const document = await createPdfBuilder({
        title: "letters",
        subject: "letters",
        author: "test",
        keywords: [],
        date: null,
        data: style,
      });
      const pieces = vietnameseLetters.flatMap((text) => layoutText([{ text, style, size }], fullWidth, { gap: 10 }));
      drawPages(document, "configured", paginate(pieces));
      const expected = inkOfOriginal(style, size);

      const measured = renderPages(await document.finish(), dotsPerInch).flatMap((page) =>
        page.letters
          // Skips the page numbers above the text.
          .filter(({ top }) => top > 18)
          .map((letter) => ({ letter: letter.text, ink: inkAround(page, letter) })),
      );

      expect(measured.map(({ letter }) => letter)).toEqual(vietnameseLetters);
      const wrong = measured.filter(
        ({ letter, ink }) => Math.abs(ink - expected(letter)) > 0.03 * expected(letter) + 0.5,
      );
      expect(wrong).toEqual([]);
    },
  );

  it("is printed in a 200-letter name, in both the body and the appendix", async () => {
    const name = [...vietnameseLetters, ...vietnameseLetters]
      .slice(0, 200)
      .map((letter, index) => (index % 9 === 8 ? " " : letter))
      .join("");
    const decision = flagDecision({
      articles: [{ paragraphs: ["Tặng thưởng:"], awardees: [{ name }] }],
      appendix: { title: "Danh sách", decidedBy: "Chủ tịch", rows: [{ name, note: name }] },
    });

    const pages = renderPages(await drawDecision(decision), dotsPerInch);

    const compactName = name.replaceAll(" ", "");
    const text = pages.map((page) => page.letters.map((letter) => letter.text).join("")).join("");
    const found = text.replace(/\s/gu, "").split(compactName).length - 1;
    expect(found).toBe(3);
    const blank = pages.flatMap((page) =>
      page.letters.filter(
        // Skips the seal's letters: they are rotated, so their boxes are meaningless.
        (letter) => letter.size >= 11 && letter.text.trim() !== "" && page.inkIn(letter) < 0.3,
      ),
    );
    expect(blank).toEqual([]);
  });
});
