import { type Box, fullWidth, mm } from "./measures.ts";
import { stretchFor } from "./pen.ts";
import { kept, type Piece } from "./piece.ts";
import type { Artifact, Tag } from "./tag.ts";
import { evenLines, type Run, typeset } from "./typeset.ts";

/** How a block of text stands, and what it is. */
export type Setting = {
  readonly align?: "left" | "centre" | "justify";
  /** Of the first line. */
  readonly indent?: number;
  /** Height of a line in sizes of its letters. */
  readonly leading?: number;
  readonly gap?: number;
  /** What the text is to a reader; a paragraph of its own if nothing else is said. */
  readonly tag?: Tag | Artifact;
  /** Another block goes on with the same tag. */
  readonly goesOn?: boolean;
};

/** A paragraph as one piece for each line, of which no first or last line stands alone on a page. */
export const textBlock = (runs: readonly Run[], box: Box, setting: Setting = {}): Piece[] => {
  const { align = "left", indent = 0, leading = 1.2, gap = 0, goesOn = false } = setting;
  const tag = setting.tag ?? { role: "P" };
  const lines = align === "centre" ? evenLines(runs, box.width) : typeset(runs, box.width, indent);

  return lines.map((line, index) => {
    const inset = index === 0 ? indent : 0;
    const width = box.width - inset;
    return {
      height: line.size * leading,
      gap: index === 0 ? gap : 0,
      keep: lines.length > 1 && (index === 0 || index === lines.length - 2),
      draw: (pen, top) => {
        const x = box.x + inset + (align === "centre" ? (width - line.width) / 2 : 0);
        const stretch = align === "justify" ? stretchFor(line, width) : 0;
        const followed = lines[index + 1]?.words[0]?.spaced ?? goesOn;
        pen.as(tag, () => {
          pen.line(line.words, x, top + baselineOf(line.size, leading), { stretch, followed });
        });
      },
    };
  });
};

/** How far below the top of its line the letters stand; 0.891 and 0.216 are the face's rise and fall. */
const baselineOf = (size: number, leading: number) =>
  size * (0.891 + (leading - (0.891 + 0.216)) / 2);

/**
 * A paragraph of the text: justified, its first line indented by 1.27 cm. One that ends with a colon
 * stays on the page of what it announces.
 */
export const paragraph = (runs: readonly Run[], tag: Tag = { role: "P" }): Piece[] => {
  const setting = { align: "justify", indent: 12.7 * mm, gap: 6, leading: 1.25, tag } as const;
  const lines = textBlock(runs, fullWidth, setting);
  const announces = runs.at(-1)?.text.trimEnd().endsWith(":") === true;
  return announces ? [...lines.slice(0, -1), ...kept(lines.slice(-1))] : lines;
};

/** A rule in the middle under centred text, as long as a share of the text's last line. */
export const ruleUnder = (runs: readonly Run[], share: number, box: Box): Piece => {
  const length = (evenLines(runs, box.width).at(-1)?.width ?? 0) * share;
  const from = box.x + (box.width - length) / 2;
  return {
    height: 7,
    draw: (pen, top) => {
      pen.stroke(from, top + 3, from + length, top + 3, 0.75);
    },
  };
};
