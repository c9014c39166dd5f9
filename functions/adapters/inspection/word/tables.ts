import type { WordBlock } from "#schemas/documents/word-text.ts";
import {
  findChild,
  isEmpty,
  isOmitted,
  isOn,
  isRemoved,
  listContent,
  listDescendants,
  readNumber,
  readValue,
  type WordElement,
} from "./element-tree.ts";
import type { RunContext } from "./runs.ts";
import { layOutTable } from "./stacked-rows.ts";
import { findInherited, isShaded, type StyleChain, type Surroundings } from "./styles.ts";
import { listCellStyles } from "./table-styles.ts";
import type { TextLimit } from "./text-limit.ts";

type ReadCell = (cell: WordElement, surroundings: Omit<Surroundings, "paragraphStyles">) => WordBlock[];

/** A cell that grows while the cells that are merged into it are read. */
type Cell = { readonly blocks: WordBlock[]; readonly isShaded: boolean; columnSpan: number; rowSpan: number };

/** `cells` begin in this row. `byColumn` also has those that reach into it from above. */
type Row = { readonly cells: Cell[]; readonly byColumn: Map<number, Cell> };

/** Word's own limit. */
const maxColumns = 63;

const omission: WordBlock = { kind: "paragraph", spans: [{ kind: "omission", omitted: "other" }], listLevel: 0 };
const diagonal: WordBlock = { kind: "paragraph", spans: [{ kind: "omission", omitted: "shape" }], listLevel: 0 };

/** Reads a table (ECMA-376 §17.4), so that each cell stands in the column in which Word shows it. */
export function readTable(table: WordElement, context: RunContext, readCell: ReadCell): WordBlock[] {
  const styles = context.styles.listChain("table", readValue(table, "tblPr", "tblStyle"));
  const isTableShaded = context.hasBackground || isShaded(findInherited([table, ...styles], "tblPr", "shd"));
  const rowElements = listParts(table, "tr");
  const rows: Row[] = [];

  for (const [index, row] of context.limit.iterate(rowElements.entries())) {
    const readBlocks: ReadBlocks = (cell, column) => {
      if (cell.name !== "tc") return [omission];
      const tableStyles = listCellStyles(table, styles, { index, count: rowElements.length }, column);
      const hasBackground = isTableShaded || isShaded(findInherited([cell, ...tableStyles], "tcPr", "shd"));
      const blocks = readCell(cell, { tableStyles, hasBackground });
      return isCrossed([cell, ...tableStyles]) ? [...blocks, diagonal] : blocks;
    };
    context.limit.countElement();
    rows.push(readRow(row, rows.at(-1), context.limit, readBlocks));
  }

  return layOutTable(
    rows.map(({ cells }) => cells),
    context.limit,
  );
}

/** A diagonal border strikes a cell out, ticks it, or divides two headings. */
const isCrossed = (cellAndStyles: StyleChain): boolean =>
  ["tl2br", "tr2bl"].some((border) => isOn(findInherited(cellAndStyles, "tcPr", "tcBorders", border)));

/** Lists the rows of a table or the cells of a row, with whatever unknown content stands between them. */
const listParts = (parent: WordElement, name: "tr" | "tc"): WordElement[] =>
  listContent(parent).filter((part) =>
    part.name === name ? !isRemoved(findChild(part, `${name}Pr`)) : isOmitted(part),
  );

type ReadBlocks = (cell: WordElement, column: { readonly index: number; readonly count: number }) => WordBlock[];

function readRow(element: WordElement, above: Row | undefined, limit: TextLimit, readBlocks: ReadBlocks): Row {
  const cellElements = element.name === "tr" ? listParts(element, "tc") : [element];
  const row: Row = { cells: [], byColumn: new Map() };
  let column = Math.min(readNumber(element, "trPr", "gridBefore") ?? 0, maxColumns);
  if (column > 0) row.cells.push({ blocks: [], isShaded: false, columnSpan: column, rowSpan: 1 });

  let previous: Cell | undefined;
  for (const [index, source] of limit.iterate(cellElements.entries())) {
    limit.countElement();
    const columnSpan = Math.max(readNumber(source, "tcPr", "gridSpan") ?? 1, 1);
    const left = continuesMerge(source, "hMerge") ? previous : undefined;
    const upper = continuesMerge(source, "vMerge") ? above?.byColumn.get(column) : undefined;
    const merged = left ?? upper;
    const cell = merged ?? {
      blocks: readBlocks(source, { index, count: cellElements.length }),
      isShaded: isShaded(findChild(source, "tcPr", "shd")),
      columnSpan,
      rowSpan: 1,
    };

    if (merged) extendCell(merged, source, left ? columnSpan : "down");
    else row.cells.push(cell);
    row.byColumn.set(column, cell);
    column += columnSpan;
    previous = cell;
  }
  return row;
}

function continuesMerge(cell: WordElement, direction: "hMerge" | "vMerge"): boolean {
  const merge = findChild(cell, "tcPr", direction);
  return merge !== undefined && readValue(merge) !== "restart";
}

/** A covered cell takes no automatic number. Programs differ in whether they show its text, so that is marked. */
function extendCell(cell: Cell, covered: WordElement, by: number | "down"): void {
  if (by === "down") cell.rowSpan += 1;
  // The first row of a merged block has already set its width.
  else if (cell.rowSpan === 1) cell.columnSpan += by;

  const hasText = !listDescendants(covered, "t").every(isEmpty);
  if (hasText && cell.blocks.at(-1) !== omission) cell.blocks.push(omission);
}
