// @module-tag premerge

import { describe, expect, it } from "vitest";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { breakLines } from "#functions/adapters/pdf/layout/typeset.ts";
import { shapeText } from "#functions/adapters/pdf/shaping/shape-text.ts";
import { findUnprintable } from "#schemas/values/printable.ts";
import { findPdfAViolations } from "./archive-clauses.ts";
import { renderPages } from "./render-pages.ts";
import { flagDecision } from "./sample-decisions.ts";

const styles = ["regular", "bold", "italic", "boldItalic"] as const;

const names = [
  "Y Kơ̆ng Ƀuôn Čư̆",
  "H’Ñê̆ Ô̆ Mlô",
  "Lý Tiểu Mai (李小梅)",
  "Thạch Sơn ថាច់ ស្រីពៅ",
  "Đàng Năng ꨚꨴꨯꨱꩃ",
  "Lò Thị Ún ꪼꪕꪒꪾ",
  "Lò Văn ຄຳແກ້ວ",
  "Vi Thị น้ำผึ้ง",
  "OCOP 4★ ☆ ✓ ✔ ☑ ➜ 600 ㎡ 30 ℃ ① Ⅳ",
];

const draw = (awardees: readonly string[]) =>
  drawDecision(
    flagDecision({
      articles: [{ paragraphs: ["Tặng:"], awardees: awardees.map((name) => ({ name })) }],
    }),
  );

const glyphsOf = (text: string, style: (typeof styles)[number]) =>
  shapeText(text, style).flatMap(({ glyphs = [] }) => glyphs);

describe("common symbols, and names in the scripts of Vietnam's peoples", () => {
  it("can be copied from a decision that is still a small PDF/A file", async () => {
    const pdf = await draw(names);
    const text = renderPages(pdf)
      .flatMap(({ letters }) => letters.map((letter) => letter.text))
      .join("");
    for (const name of names) expect(text.replaceAll(" ", "")).toContain(name.replaceAll(" ", ""));
    expect(text).not.toContain("□");
    expect(findPdfAViolations(pdf)).toEqual([]);
    expect(pdf.length).toBeLessThan(120_000);
    expect(await draw(names)).toEqual(pdf);
  });

  it("need no fallback font when they are Vietnamese", () => {
    expect(shapeText("Nguyễn H’Đào", "bold").map(({ face }) => face.name)).toEqual(["Tinos-bold"]);
  });

  it.each(styles)("have a breve over the letter and above its circumflex in %s", (style) => {
    const breveOn = (letter: string) => glyphsOf(`${letter}\u0306`, style).at(-1)!;
    expect(breveOn("ơ").dx).toBeLessThan(-150);
    expect(breveOn("ê").dy).toBeGreaterThan(breveOn("c").dy + 100);
    expect(breveOn("Ê").dy).toBeGreaterThan(breveOn("ê").dy + 100);
  });

  it("have a Khmer vowel before the consonant that it follows in the text", () => {
    expect(glyphsOf("កេ", "regular").map(({ glyph }) => glyph.text)).toEqual(["េ", "ក"]);
  });

  it("keep a letter with its marks when a long word is split", () => {
    const lines = breakLines([{ text: "ស្រីơ̆".repeat(30), style: "regular", size: 14 }], 50);
    expect(lines.length).toBeGreaterThan(5);
    for (const { words } of lines) expect(words[0]?.text).toMatch(/^[សơ]/u);
  });
});

describe("the coverage table", () => {
  const visible = Array.from({ length: 0x1_0000 }, (_, code) => String.fromCharCode(code)).filter(
    (character) =>
      !/[\s\p{C}\p{Default_Ignorable_Code_Point}□]/u.test(character) &&
      character.normalize("NFC") === character &&
      findUnprintable(character).length === 0,
  );

  it.each(styles)("lists only characters that have a glyph in %s", (style) => {
    const missing = visible.filter((character) =>
      shapeText(character, style).some(({ text, face, glyphs }) =>
        (glyphs?.map(({ glyph }) => glyph) ?? [face.glyphFor(text)]).some(
          (glyph) => glyph.id === 0 || glyph.text === "□",
        ),
      ),
    );
    expect(visible.length).toBeGreaterThan(23_000);
    expect(missing).toEqual([]);
  });

  it("reports each unprintable character once", () => {
    expect(findUnprintable(names.join("\n"))).toEqual([]);
    expect(findUnprintable("Mai 😀 😀 김 𡨸\u200b")).toEqual(["😀", "김", "𡨸"]);
  });
});
