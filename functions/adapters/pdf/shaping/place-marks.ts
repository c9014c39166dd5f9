import type { PlacedGlyph, Typeface } from "../drawing/type-face.ts";

/** The space between a letter and its mark, in thousandths of the font size. */
const gap = 45;
/** A mark that starts above this height belongs over its letter. */
const xHeight = 450;

/**
 * Centres marks on their letter and stacks them by their outlines. For a font without anchors, which the regular style
 * of Tinos is.
 */
export function placeMarks(glyphs: readonly PlacedGlyph[], face: Typeface): PlacedGlyph[] {
  let letter = { width: 0, top: 0, bottom: 0 };
  return glyphs.map((placed) => {
    const box = face.font.getGlyph(placed.glyph.id)?.path.cbox;
    // The box of a glyph without an outline is infinite.
    const sides = box && box.width > 0 ? [box.minX, box.minY, box.maxX, box.maxY] : [];
    const [left = 0, bottom = 0, right = 0, top = 0] = sides.map(face.toThousandths);
    if (placed.advance > 0) {
      letter = { width: placed.advance, top, bottom };
      return placed;
    }
    const above = letter.top + gap - bottom;
    const below = Math.min(0, letter.bottom - gap - top);
    const dy = bottom >= xHeight ? above : top < 0 ? below : 0;
    letter = {
      width: letter.width,
      top: Math.max(letter.top, top + dy),
      bottom: Math.min(letter.bottom, bottom + dy),
    };
    return { ...placed, dx: -(letter.width + left + right) / 2, dy };
  });
}
