import type { Table, TableNote } from "#schemas/documents/table.ts";
import { cellText, isFilled } from "./cells.ts";
import type { TableLayout } from "./columns.ts";
import { findRecords, type RowShape } from "./data-rows.ts";
import type { Header } from "./find-header.ts";
import { isSerialLabel } from "./match-headings.ts";
import { type ResolvedRow, resolveMergedRows } from "./merged-rows.ts";
import type { ProblemCell } from "./problem-cells.ts";
import { findRepeatedHeaders, findTableAbove } from "./repeated-headers.ts";
import { dropStruckRows } from "./struck-rows.ts";

export type BodyRow = { readonly row: ResolvedRow; readonly shape: RowShape; readonly isRecord: boolean };

/** The visible rows below a table's header. */
export type TableBody = {
  /** The number of the header's last row. */
  readonly headerEnd: number;
  /** The sheet column that names a record. */
  readonly keyIndex: number;
  /** The sheet column that numbers the rows, or -1. */
  readonly serialIndex: number;
  readonly rows: readonly BodyRow[];
  /** The rows that are records, and not headings, totals or blank. */
  readonly records: readonly ResolvedRow[];
  readonly struckNotes: readonly TableNote[];
  readonly repeatedHeaderProblems: readonly ProblemCell[];
};

/** Resolves merged cells, drops the rows that are struck out, and decides which of the others are records. */
export function readBody<Column extends string>(table: Table, layout: TableLayout<Column>): TableBody {
  const { spec, header } = layout;
  const headerEnd = header.rows.at(-1)?.number ?? 0;
  const keyIndexes = header.indexes.get(spec.key) ?? [];
  const [keyIndex = 0] = keyIndexes;
  const serialIndex = header.labels.findIndex(isSerialLabel);

  const columns = [...header.indexes.values()];
  const joiningIndex = spec.sharesMergedKey ? -1 : keyIndex;
  const resolved = resolveMergedRows(table, { headerEnd, columns, keyIndex: joiningIndex, serialIndex });
  const { body, notes: struckNotes } = dropStruckRows(table, resolved, keyIndexes);

  const repeated = findRepeatedHeaders(table, body, layout);
  const described = body.map((row) => ({ row, shape: describeRow(row, layout, repeated.numbers.has(row.number)) }));
  const isRecord = findRecords(described.map(({ shape }) => shape));

  return {
    headerEnd,
    keyIndex,
    serialIndex,
    rows: described.map(({ row, shape }, index) => ({ row, shape, isRecord: isRecord[index] === true })),
    records: body.filter((_, index) => isRecord[index]),
    struckNotes,
    repeatedHeaderProblems: [...findTableAbove(table, layout), ...repeated.problems],
  };
}

function describeRow<Column extends string>(
  { cells, isBanner }: ResolvedRow,
  { spec, header, isHidden }: TableLayout<Column>,
  isHeader: boolean,
): RowShape {
  const hasValue = (column: Column): boolean =>
    header.indexes.get(column)?.some((index) => isFilled(cells[index])) ?? false;
  const hasOtherDetails = (spec.otherDetails ?? []).filter(hasValue).length > 1;
  const details = (hasOtherDetails ? spec.details : spec.details.filter(hasValue)).length;
  const values = [...header.indexes]
    .flatMap(([column, indexes]) => (spec.headings[column].isAside ? [] : indexes))
    .filter((index) => isFilled(cells[index]));
  const repeats = (line: Header<Column>["rows"][number]): boolean =>
    values.length > 1 && values.every((index) => cells[index] === line.cells[index]);

  return {
    texts: cells
      .filter((_, index) => !isHidden(index))
      .filter(isFilled)
      .map((cell) => cellText(cell) || "="),
    hasValues: values.length > 0,
    details: gradeDetails(details, spec.details.length),
    isBanner,
    repeatsHeader: isHeader || header.rows.some(repeats),
  };
}

function gradeDetails(filledCount: number, detailCount: number): RowShape["details"] {
  if (filledCount === 0) return "none";
  return filledCount === detailCount ? "all" : "some";
}
