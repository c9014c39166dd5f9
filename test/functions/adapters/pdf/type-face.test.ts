import { create } from "@cantoo/fontkit";
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { typeFace } from "../../../../functions/adapters/pdf/type-face.ts";

/** Every map ends with it, and it is no letter. */
const endOfMap = 0xffff;

it.each([
  ["regular", "400Regular/Tinos_400Regular.ttf"],
  ["bold", "700Bold/Tinos_700Bold.ttf"],
  ["italic", "400Regular_Italic/Tinos_400Regular_Italic.ttf"],
  ["boldItalic", "700Bold_Italic/Tinos_700Bold_Italic.ttf"],
] as const)(
  "the %s cut has the outlines and widths of the font it was made from",
  (style, file) => {
    const original = create(readFileSync(`node_modules/@expo-google-fonts/tinos/${file}`));
    const face = typeFace(style);
    const engine = create(face.bytes);
    if (!("glyphForCodePoint" in original) || !("glyphForCodePoint" in engine))
      throw new Error("not a single font");

    const { ascent, descent, capHeight, italicAngle } = face.measures;
    const inUnits = [ascent, descent, capHeight].map((size) => (size * engine.unitsPerEm) / 1000);
    expect(inUnits).toEqual([engine.ascent, engine.descent, engine.capHeight]);
    expect(italicAngle).toBe(engine.italicAngle);
    expect(engine.characterSet.length).toBeGreaterThan(800);
    for (const code of engine.characterSet.filter((one) => one !== endOfMap)) {
      const [kept, whole] = [engine.glyphForCodePoint(code), original.glyphForCodePoint(code)];
      expect(kept?.advanceWidth).toBe(whole?.advanceWidth);
      expect(kept?.path.toSVG()).toBe(whole?.path.toSVG());
      const glyph = face.glyphFor(String.fromCodePoint(code));
      expect(glyph).toMatchObject({ id: kept?.id, letter: code });
      expect(glyph.width).toBe(((kept?.advanceWidth ?? 0) * 1000) / engine.unitsPerEm);
    }
  },
);
