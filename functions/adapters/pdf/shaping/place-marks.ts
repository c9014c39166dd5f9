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
    const outline = measureOutline(placed, face);
    const { left, bottom, right, top } = outline;
    if (placed.advance > 0) {
      letter = { width: placed.advance, top, bottom };
      return placed;
    }

    const dy = computeMarkShift(outline, letter);
    letter = {
      width: letter.width,
      top: Math.max(letter.top, top + dy),
      bottom: Math.min(letter.bottom, bottom + dy),
    };
    return { ...placed, dx: -(letter.width + left + right) / 2, dy };
  });
}

type VerticalExtent = { readonly top: number; readonly bottom: number };

function measureOutline({ glyph }: PlacedGlyph, face: Typeface) {
  const box = face.font.getGlyph(glyph.id)?.path.cbox;
  // The box of a glyph without an outline is infinite.
  const sides = box && box.width > 0 ? [box.minX, box.minY, box.maxX, box.maxY] : [];
  const [left = 0, bottom = 0, right = 0, top = 0] = sides.map(face.toThousandths);
  return { left, bottom, right, top };
}

/** Returns how far a mark moves up to clear its letter. A mark that crosses the letter stays where it is. */
function computeMarkShift(mark: VerticalExtent, letter: VerticalExtent): number {
  if (mark.bottom >= xHeight) return letter.top + gap - mark.bottom;
  if (mark.top < 0) return Math.min(0, letter.bottom - gap - mark.top);
  return 0;
}
