import type { HorizontalSpan } from "../drawing/measures.ts";
import { paginationArtifact, type StructureTag } from "../file/tag.ts";
import { type LayoutBlock, stackBlocks } from "./layout-block.ts";
import { layoutText } from "./text-block.ts";

/** A PDF table column: its title, relative width and text alignment. */
export type PdfTableColumn = {
  readonly title: string;
  readonly share: number;
  readonly align?: "left" | "centre";
};

const padding = { side: 4, above: 2.5, below: 3.5 } as const;

/** A row must fit on one page, so a longer cell loses its line breaks. */
const maxCellLines = 36;

/** Lays out a bordered table as one block per row. The header row repeats on each new page. */
export function layoutTable(
  columns: readonly PdfTableColumn[],
  rows: readonly (readonly string[])[],
  { x, width }: HorizontalSpan,
  size: number,
): LayoutBlock[] {
  const total = columns.reduce((sum, { share }) => sum + share, 0);
  let left = x;
  const boxes = columns.map(({ share }): HorizontalSpan => {
    const box = { x: left, width: (width * share) / total };
    left += box.width;
    return box;
  });

  const tableTag: StructureTag = { role: "Table" };
  const layoutRow = (cells: readonly string[], head: boolean): LayoutBlock => {
    const rowTag: StructureTag = { role: "TR", parent: tableTag };
    const stacks = boxes.map((box, index) => {
      const inner = { x: box.x + padding.side, width: box.width - 2 * padding.side };
      const align = head ? "centre" : (columns[index]?.align ?? "left");
      const run = { text: cells[index] ?? "", style: head ? "bold" : "regular", size } as const;
      const tag = { role: head ? "TH" : "TD", parent: rowTag } as const;
      const layOut = (text: string) => layoutText([{ ...run, text }], inner, { align, leading: 1.15, tag });
      const typed = layOut(run.text);
      const lines = typed.length > maxCellLines ? layOut(run.text.replaceAll("\n", " ")) : typed;
      return stackBlocks(lines.length > 0 ? lines : [emptyCell(tag)]);
    });
    const inside = Math.max(size * 1.15, ...stacks.map(({ height }) => height));
    const height = padding.above + inside + padding.below;
    return {
      height,
      draw: (pen, top) => {
        pen.drawGrid([x, ...boxes.map((box) => box.x + box.width)], top, top + height);
        for (const cell of stacks) {
          const slack = head ? (inside - cell.height) / 2 : 0;
          cell.draw(pen, top + padding.above + slack);
        }
      },
    };
  };

  const head = layoutRow(
    columns.map(({ title }) => title),
    true,
  );
  const repeatedHeader: LayoutBlock = {
    height: head.height,
    draw: (pen, top) => {
      pen.withTag(paginationArtifact, () => {
        pen.drawShared(head, top, (sharedPen) => {
          head.draw(sharedPen, 0);
        });
      });
    },
  };
  return [
    { ...head, keep: true },
    ...rows.map((cells) => ({ ...withOwnOrigin(layoutRow(cells, false)), head: repeatedHeader })),
  ];
}

const withOwnOrigin = ({ height, draw }: LayoutBlock): LayoutBlock => ({
  height,
  draw: (pen, top) => {
    pen.withOrigin(top, () => {
      draw(pen, top);
    });
  },
});

/** An empty cell is still tagged, so that every row has the same number of cells. */
const emptyCell = (tag: StructureTag): LayoutBlock => ({
  height: 0,
  draw: (pen) => {
    pen.withTag(tag, () => {
      pen.raw("");
    });
  },
});
