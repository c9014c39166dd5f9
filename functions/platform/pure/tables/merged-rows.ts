import type { Table, TableRow } from "#schemas/documents/table.ts";
import { cellText, findCellProblem, isFilled } from "./cells.ts";

/** A visible row with its merged cells resolved. */
export type ResolvedRow = TableRow & {
  /** One of its cells is merged across several known columns. */
  readonly isBanner: boolean;
  /** The row number above it is merged down over it. */
  readonly sharesSerial: boolean;
  /** How many of its filled cells are not merged down from above. */
  readonly ownCellCount: number;
};

type MergeLayout = {
  /** The number of the header's last row. */
  readonly headerEnd: number;
  /** The sheet columns of each known column. */
  readonly columns: readonly (readonly number[])[];
  /** The sheet column that names a record, or -1 if no rows are joined. */
  readonly keyIndex: number;
  readonly serialIndex: number;
};

/**
 * Returns the visible rows below the header. A cell merged downwards applies to each of its rows. If it is the record's
 * name, those rows are one record, and their other cells become lines of it.
 */
export function resolveMergedRows(
  { rows, merges }: Table,
  { headerEnd, columns, keyIndex, serialIndex }: MergeLayout,
): ResolvedRow[] {
  const mergesByTop = Map.groupBy(merges, ({ top }) => top);
  const known = new Set(columns.flat());
  // Where every row is a record of its own, a merged remark is about each of them too.
  const isShared = (index: number) => known.has(index) || (keyIndex < 0 && index !== serialIndex);

  const open = new Map<number, { readonly source: TableRow; readonly bottom: number }>();
  const resolved: ResolvedRow[] = [];
  let serialBottom = 0;
  for (const row of rows) {
    if (row.number <= headerEnd) continue;

    // A hidden row can still begin a merge.
    const starting = mergesByTop.get(row.number) ?? [];
    for (const [index, { bottom }] of open) if (bottom < row.number) open.delete(index);
    const inherited = [...open];
    for (const { left, bottom } of starting)
      if (bottom > row.number && isShared(left)) open.set(left, { source: row, bottom });
    serialBottom = starting.find(({ left }) => left === serialIndex)?.bottom ?? serialBottom;
    if (row.hidden) continue;

    const keySource = inherited.find(([index]) => index === keyIndex)?.[1].source;
    const previous = resolved.at(-1);
    if (keySource && previous && previous.number >= keySource.number) {
      resolved[resolved.length - 1] = appendLines(previous, row);
      continue;
    }

    const cells = inherited.length === 0 ? row.cells : Array.from(row.cells);
    for (const [index, { source }] of inherited) Object.assign(cells, { [index]: source.cells[index] });
    const isBanner = starting.some((merge) => cellText(cells[merge.left]) !== "" && spansColumns(merge, columns));
    const ownCellCount = row.cells.filter(isFilled).length;
    resolved.push({ ...row, cells, isBanner, ownCellCount, sharesSerial: row.number <= serialBottom });
  }
  return resolved;
}

const spansColumns = ({ left, right }: Table["merges"][number], columns: MergeLayout["columns"]): boolean =>
  columns.filter((indexes) => indexes.some((at) => left <= at && at <= right)).length > 1;

const appendLines = (record: ResolvedRow, row: TableRow): ResolvedRow => ({
  ...record,
  cells: Array.from({ length: Math.max(record.cells.length, row.cells.length) }, (_, index) => {
    const cells = [record.cells[index], row.cells[index]].filter((cell) => cell !== undefined);
    return cells.length > 1 ? (cells.find(findCellProblem) ?? cells.map(cellText).join("\n")) : cells[0];
  }),
});
