import type { TableRow } from "../../../schemas/documents/workbook.ts";
import { normaliseForSearch } from "../../../schemas/values/normalise-text.ts";

/** A data row of an uploaded spreadsheet, with its cells accessible by column name. */
export type SheetDataRow<Column extends string> = {
  /** The 1-based row number, as the spreadsheet program shows it. */
  readonly number: number;
  readonly cell: (column: Column) => TableRow["cells"][number];
  /** Returns a cell's address, such as `B7`, or only the row number if the column is missing. */
  readonly at: (column: Column) => string;
};

type HeaderSpec<Column extends string> = {
  readonly columns: readonly Column[];
  readonly heads: Readonly<Record<Column, string>>;
  /** The columns that the header row must contain. */
  readonly needed: readonly Column[];
};

/**
 * Finds the header row among the first 50 rows and returns the rows below it. Columns may be in any
 * order. Returns undefined if a required column is missing.
 */
export const readRowsByHeader = <Column extends string>(
  rows: readonly TableRow[],
  { columns, heads, needed }: HeaderSpec<Column>,
): SheetDataRow<Column>[] | undefined => {
  const findColumnIndex = (row: TableRow, column: Column) =>
    row.cells.findIndex(
      (cell) => normaliseForSearch(String(cell ?? "")) === normaliseForSearch(heads[column]),
    );
  const headerIndex = rows
    .slice(0, 50)
    .findIndex((row) => needed.every((column) => findColumnIndex(row, column) >= 0));
  const headerRow = rows[headerIndex];
  if (!headerRow) return undefined;
  const columnIndexes = new Map(
    columns.map((column) => [column, findColumnIndex(headerRow, column)]),
  );
  const letters = new Map(
    [...columnIndexes].map(([column, at]) => [column, at < 0 ? "" : String.fromCharCode(65 + at)]),
  );
  return rows.slice(headerIndex + 1).map(({ number, cells }) => ({
    number,
    cell: (column) => cells[columnIndexes.get(column) ?? -1],
    at: (column) => `${letters.get(column) ?? ""}${number}`,
  }));
};

/** Removes the apostrophe that `escapeFormula` added. */
export const unescapeFormula = (text: string): string => text.replace(/^'(?=[=+\-@＝＋－＠])/u, "");
