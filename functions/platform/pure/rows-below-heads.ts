import type { TableRow } from "../../../schemas/papers/workbook.ts";
import { plainText } from "../../../schemas/values/plain-text.ts";

/** One row of a table that somebody filled in, by the columns that its heads name. */
export type FilledRow<Column extends string> = {
  /** As the spreadsheet program counts. */
  readonly number: number;
  readonly cell: (column: Column) => TableRow["cells"][number];
  /** The address of a cell, `B7`; of a column that is missing, the number alone. */
  readonly at: (column: Column) => string;
};

type Heads<Column extends string> = {
  readonly columns: readonly Column[];
  readonly heads: Readonly<Record<Column, string>>;
  /** Columns without which nobody could say what a row is about. */
  readonly needed: readonly Column[];
};

/** Finds the columns by their heads, wherever these stand; undefined when one that is needed is missing. */
export const rowsBelowHeads = <Column extends string>(
  rows: readonly TableRow[],
  { columns, heads, needed }: Heads<Column>,
): FilledRow<Column>[] | undefined => {
  const placeOf = (row: TableRow, column: Column) =>
    row.cells.findIndex((cell) => plainText(String(cell ?? "")) === plainText(heads[column]));
  const first = rows.slice(0, 50).findIndex((row) => needed.every((one) => placeOf(row, one) >= 0));
  const head = rows[first];
  if (!head) return undefined;
  const places = new Map(columns.map((column) => [column, placeOf(head, column)]));
  const letters = new Map(
    [...places].map(([column, at]) => [column, at < 0 ? "" : String.fromCharCode(65 + at)]),
  );
  return rows.slice(first + 1).map(({ number, cells }) => ({
    number,
    cell: (column) => cells[places.get(column) ?? -1],
    at: (column) => `${letters.get(column) ?? ""}${number}`,
  }));
};

/** A text without the apostrophe that keeps one like a formula from becoming one. */
export const unguarded = (text: string): string => text.replace(/^'(?=[=+\-@＝＋－＠])/u, "");
