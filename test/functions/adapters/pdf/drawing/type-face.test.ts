// @module-tag premerge

import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { loadTypeface, parseFont } from "#functions/adapters/pdf/drawing/type-face.ts";

/** The sentinel that ends every cmap table; it is not a character. */
const endOfMap = 0xffff;

it.each([
  ["regular", "400Regular/Tinos_400Regular.ttf"],
  ["bold", "700Bold/Tinos_700Bold.ttf"],
  ["italic", "400Regular_Italic/Tinos_400Regular_Italic.ttf"],
  ["boldItalic", "700Bold_Italic/Tinos_700Bold_Italic.ttf"],
] as const)("the %s style has the same outlines and widths as its source font", (style, file) => {
  const original = parseFont(readFileSync(`node_modules/@expo-google-fonts/tinos/${file}`));
  const face = loadTypeface(style);
  const subset = face.font;
  expect(subset.characterSet.length).toBeGreaterThan(800);
  for (const code of subset.characterSet.filter((codePoint) => codePoint !== endOfMap)) {
    const [subsetGlyph, originalGlyph] = [subset.glyphForCodePoint(code), original.glyphForCodePoint(code)];
    expect(subsetGlyph?.advanceWidth).toBe(originalGlyph?.advanceWidth);
    expect(subsetGlyph?.path.toSVG()).toBe(originalGlyph?.path.toSVG());
    const glyph = face.glyphFor(String.fromCodePoint(code));
    expect(glyph).toMatchObject({ id: subsetGlyph?.id, text: String.fromCodePoint(code) });
    expect(glyph.width).toBe(((subsetGlyph?.advanceWidth ?? 0) * 1000) / subset.unitsPerEm);
  }
});
