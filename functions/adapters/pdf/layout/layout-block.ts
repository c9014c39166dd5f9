import type { Pen } from "../drawing/pen.ts";

/** A unit of PDF layout with a known height, which is never split across pages. */
export type LayoutBlock = {
  readonly height: number;
  /** Space above the block, omitted at the top of a page. */
  readonly gap?: number;
  /** Keeps the block on the same page as the next one. */
  readonly keep?: boolean;
  /** The table header to repeat if this block starts a page. */
  readonly head?: LayoutBlock;
  readonly draw: (pen: Pen, top: number) => void;
};

export const spacer = (height: number): LayoutBlock => ({ height, draw: () => undefined });

export const stackBlocks = (blocks: readonly LayoutBlock[]): LayoutBlock => ({
  height: blocks.reduce((total, block, index) => total + gapBefore(block, index) + block.height, 0),
  draw: (pen, top) => {
    let y = top;
    blocks.forEach((block, index) => {
      y += gapBefore(block, index);
      block.draw(pen, y);
      y += block.height;
    });
  },
});

/** Places two columns of blocks side by side, aligned at the top. */
export function sideBySide(left: readonly LayoutBlock[], right: readonly LayoutBlock[]): LayoutBlock {
  const columns = [stackBlocks(left), stackBlocks(right)];
  return {
    height: Math.max(...columns.map(({ height }) => height)),
    draw: (pen, top) => {
      for (const column of columns) column.draw(pen, top);
    },
  };
}

/** Marks each block to stay on the same page as the next one. */
export const keepWithNext = (blocks: readonly LayoutBlock[]): LayoutBlock[] =>
  blocks.map((block) => ({ ...block, keep: true }));

const gapBefore = (block: LayoutBlock, index: number) => (index === 0 ? 0 : (block.gap ?? 0));
