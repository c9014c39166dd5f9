import { toUtf16Hex } from "../drawing/embedded-font.ts";
import { formatPdfNumber, type SharedPdfResources } from "../drawing/pen.ts";
import type { FontStyle, PlacedGlyph } from "../drawing/type-face.ts";
import { shapeText } from "./shape-text.ts";

/** Collects the operators of one text object, switching fonts as the characters require. */
export function createTextWriter(font: SharedPdfResources["font"]) {
  const operators: string[] = [];
  let fontOperator = "";
  let codes = "";

  const flush = () => {
    if (codes !== "") operators.push(fontOperator + (codes.includes(">") ? `[<${codes}>]TJ` : `<${codes}>Tj`));
    codes = "";
  };

  /** Moves the next glyph right, in thousandths of the font size. */
  const move = (distance: number) => {
    codes += `>${formatPdfNumber(-distance)}<`;
  };

  const writeGlyph = ({ glyph, advance, dx, dy }: PlacedGlyph, code: string, size: number) => {
    if (dy !== 0) {
      flush();
      operators.push(`${formatPdfNumber((dy * size) / 1000)} Ts`);
    }
    if (dx !== 0) move(dx);
    codes += code;
    const rest = advance - dx - glyph.width;
    if (Math.abs(rest) >= 1) move(rest);
    if (dy !== 0) {
      flush();
      operators.push("0 Ts");
    }
  };

  return {
    move,

    write: (text: string, style: FontStyle, size: number) => {
      for (const run of shapeText(text, style)) {
        const { resourceName, encode, encodeGlyph } = font(run.face);
        const operator = `/${resourceName} ${formatPdfNumber(size)} Tf `;
        if (operator !== fontOperator) flush();
        fontOperator = operator;
        if (!run.glyphs) {
          codes += encode(run.text);
          continue;
        }
        // Shaping reorders and merges letters, so copied text and screen readers need the original.
        flush();
        operators.push(`/Span <</ActualText <FEFF${toUtf16Hex(run.text).toUpperCase()}>>> BDC`);
        for (const placed of run.glyphs) writeGlyph(placed, encodeGlyph(placed.glyph), size);
        flush();
        operators.push("EMC");
      }
    },

    finish: (): string => {
      flush();
      return operators.join(" ");
    },
  };
}
