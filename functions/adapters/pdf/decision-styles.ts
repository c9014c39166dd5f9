import { mm } from "./drawing/measures.ts";
import type { TextBlockOptions } from "./layout/text-block.ts";

/** Lengths are in points. `gap` is the space above the title, the headings and the signature. */
export type BodyStyle = {
  readonly size: number;
  readonly paragraph?: TextBlockOptions;
  readonly gap?: number;
};

export const usualStyle: BodyStyle = { size: 14 };

/**
 * Used only to avoid a second page. The last is the least that Nghị định 30/2020/NĐ-CP allows: 13 points, single
 * spacing, an indent of 1 cm and 6 points between paragraphs.
 */
export const tighterStyles: readonly BodyStyle[] = [
  { size: 13 },
  { size: 13, paragraph: { leading: 1.15, indent: 10 * mm }, gap: 6 },
];
