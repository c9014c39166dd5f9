import type { Table, TableNote, TableRow } from "#schemas/documents/table.ts";
import { cellText, columnName, isFilled } from "./cells.ts";
import type { ResolvedRow } from "./merged-rows.ts";
import { buildNote } from "./table-notes.ts";

/** Leaves out the rows whose name is struck out and not replaced, and notes all struck-out text. */
export function dropStruckRows(
  table: Table,
  rows: readonly ResolvedRow[],
  nameIndexes: readonly number[],
): { readonly body: ResolvedRow[]; readonly notes: TableNote[] } {
  const dropped = rows
    .filter((row) => hasStruckName(row, nameIndexes))
    .map(({ number, cells, struck }) => ({
      at: String(number),
      text: nameIndexes.map((at) => cellText(struck?.[at] ?? cells[at])).join(" "),
    }));
  const numbers = new Set(dropped.map(({ at }) => Number(at)));
  const cells = table.rows
    .filter(({ number, hidden, struck }) => struck && !hidden && !numbers.has(number))
    .flatMap(({ number, struck = {} }) =>
      Object.entries(struck).map(([at, cell]) => ({ at: `${columnName(Number(at))}${number}`, text: cellText(cell) })),
    )
    .filter(({ text }) => text !== "");
  const ruled = (table.strikeRules ?? []).map((at) => ({ at, text: "" }));
  return {
    body: rows.filter(({ number }) => !numbers.has(number)),
    notes: [
      ...buildNote("struck-rows", dropped),
      ...buildNote("struck-cells", cells),
      ...buildNote("strike-rules", ruled),
    ],
  };
}

/** A remark in brackets, such as "(đã rút)", replaces no name. */
export const hasStruckName = ({ cells, struck }: TableRow, nameIndexes: readonly number[]): boolean =>
  nameIndexes.some((at) => isFilled(struck?.[at]) && !/\p{L}/u.test(cellText(cells[at]).replace(/\(.*\)/su, "")));
