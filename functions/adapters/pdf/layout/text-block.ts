import { type HorizontalSpan, fullWidth, mm } from "../drawing/measures.ts";
import { computeJustifySpacing } from "../drawing/pen.ts";
import type { ArtifactTag, StructureTag } from "../file/tag.ts";
import { keepWithNext, type LayoutBlock } from "./layout-block.ts";
import { breakBalancedLines, type TextRun, breakLines } from "./typeset.ts";

/** The layout options and structure tag of a block of text. */
export type TextBlockOptions = {
  readonly align?: "left" | "centre" | "justify";
  /** First-line indent, in points. */
  readonly indent?: number;
  /** Line height as a multiple of the font size. */
  readonly leading?: number;
  readonly gap?: number;
  /** Defaults to a new paragraph element. */
  readonly tag?: StructureTag | ArtifactTag;
  /** Whether another block continues the same tag. */
  readonly tagContinues?: boolean;
};

/** Lays out text as one block per line, with widow and orphan control. */
export function layoutText(
  runs: readonly TextRun[],
  box: HorizontalSpan,
  options: TextBlockOptions = {},
): LayoutBlock[] {
  const { align = "left", indent = 0, leading = 1.2, gap = 0, tagContinues = false } = options;
  const tag = options.tag ?? { role: "P" };
  const lines = align === "centre" ? breakBalancedLines(runs, box.width) : breakLines(runs, box.width, indent);

  return lines.map((line, index) => {
    const inset = index === 0 ? indent : 0;
    const width = box.width - inset;
    return {
      height: line.size * leading,
      gap: index === 0 ? gap : 0,
      keep: lines.length > 1 && (index === 0 || index === lines.length - 2),
      draw: (pen, top) => {
        const x = box.x + inset + (align === "centre" ? (width - line.width) / 2 : 0);
        const extraSpacing = align === "justify" ? computeJustifySpacing(line, width) : 0;
        const continues = lines[index + 1]?.words[0]?.spaced ?? tagContinues;
        pen.withTag(tag, () => {
          pen.drawText(line.words, x, top + baselineOffset(line.size, leading), {
            extraSpacing,
            continues,
          });
        });
      },
    };
  });
}

/** Returns the distance from the top of a line to its baseline. 0.891 and 0.216 are the font's ascent and descent. */
const baselineOffset = (size: number, leading: number) => size * (0.891 + (leading - (0.891 + 0.216)) / 2);

/**
 * Lays out a justified body paragraph with a 1.27 cm first-line indent. A paragraph that ends with a colon stays with
 * the next block.
 */
export function layoutParagraph(runs: readonly TextRun[], overrides: TextBlockOptions = {}): LayoutBlock[] {
  const options = {
    align: "justify",
    indent: 12.7 * mm,
    gap: 6,
    leading: 1.25,
    ...overrides,
  } as const;
  const lines = layoutText(runs, fullWidth, options);
  const endsWithColon = runs.at(-1)?.text.trimEnd().endsWith(":") === true;
  return endsWithColon ? [...lines.slice(0, -1), ...keepWithNext(lines.slice(-1))] : lines;
}

/** Lays out a centred rule below centred text. Its length is `share` times the width of the last line. */
export function layoutUnderline(runs: readonly TextRun[], share: number, box: HorizontalSpan): LayoutBlock {
  const length = (breakBalancedLines(runs, box.width).at(-1)?.width ?? 0) * share;
  const from = box.x + (box.width - length) / 2;
  return {
    height: 7,
    draw: (pen, top) => {
      pen.drawLine(from, top + 3, from + length, top + 3, 0.75);
    },
  };
}
