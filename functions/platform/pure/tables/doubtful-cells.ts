import type { TableNote } from "#schemas/documents/table.ts";
import { cellText, columnName } from "./cells.ts";
import type { Header } from "./find-header.ts";
import type { ResolvedRow } from "./merged-rows.ts";

/**
 * Finds CSV rows in which an unquoted separator may have split a cell, although the row is not longer than the header.
 * That happens where a row leaves out its empty last cells.
 */
export function findSplitRows<Column extends string>(
  records: readonly ResolvedRow[],
  header: Header<Column>,
): TableNote["examples"] {
  const width = Math.max(...header.rows.map(({ cells }) => cells.length));
  const isHeaderSpaced = header.rows.some(({ spaced }) => spaced);
  const [usualWidth = width] =
    [...Map.groupBy(records, ({ cells }) => cells.length)].toSorted(
      ([oneWidth, one], [otherWidth, other]) => other.length - one.length || oneWidth - otherWidth,
    )[0] ?? [];
  return records
    .filter(
      ({ cells, spaced = false }) =>
        cells.length <= width &&
        ((spaced && !isHeaderSpaced) ||
          cells.length > usualWidth ||
          (cells.length < width && splitDecimal.test(cells.map(cellText).join("|")))),
    )
    .map(({ number, cells }) => ({ at: String(number), text: cells.map(cellText).join(" | ") }));
}

/** `tăng 12,5 %`, split at its decimal comma. */
const splitDecimal = / \d+\|\d+ ?[%\p{Ll}]/u;

/** What a formula displays for an empty source: zero, day zero, or `IF` without a second branch. */
const placeholder =
  /^(?:0(?:[,.]0+)? ?[%₫]?|[-–—]+|false|n\/a|null|0?0[/-]0?1[/-](?:19)?00|3[01][/-]12[/-]1899|1899-12-3[01]|1900-01-00)$/iu;

/** Finds the cells, in the columns that are read, whose value probably means that there is none. */
export function findPlaceholders<Column extends string>(
  records: readonly ResolvedRow[],
  indexes: Header<Column>["indexes"],
): TableNote["examples"] {
  const read = [...indexes.values()].flat().toSorted((one, other) => one - other);
  return records.flatMap(({ number, cells }) =>
    read.flatMap((index) => {
      const text = cellText(cells[index]);
      return placeholder.test(text) ? [{ at: `${columnName(index)}${number}`, text }] : [];
    }),
  );
}
