import { findCellProblem } from "./cells.ts";
import type { SheetDataRow } from "./rows-by-header.ts";

export const isDitto = (text: string): boolean => findCellProblem(text) === "ditto";

/**
 * Replaces each ditto mark with the cell directly above it. The mark stays below an empty cell, a heading, or a row
 * that is hidden or struck out.
 */
export function resolveDittos<Column extends string>(rows: readonly SheetDataRow<Column>[]): SheetDataRow<Column>[] {
  const resolved: SheetDataRow<Column>[] = [];
  for (const row of rows) {
    const above = resolved.at(-1);
    resolved.push(above?.number === row.number - 1 ? fillFromAbove(row, above) : row);
  }
  return resolved;
}

function fillFromAbove<Column extends string>(
  row: SheetDataRow<Column>,
  above: SheetDataRow<Column>,
): SheetDataRow<Column> {
  const unreadAbove = above.listUnread();
  const unread = row
    .listUnread()
    .map((cell) => (isDitto(cell.text) ? (unreadAbove.find(({ heading }) => heading === cell.heading) ?? cell) : cell));

  const text = (column: Column) => (isDitto(row.text(column)) && above.text(column)) || row.text(column);
  const cell = (column: Column) => (isDitto(row.text(column)) ? above : row).cell(column);
  return { ...row, text, cell, listUnread: () => unread };
}
