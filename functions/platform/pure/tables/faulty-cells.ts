import { type CellFault, cellText, columnName, findCellFault, hasLostAccents, isFilled } from "./cells.ts";
import type { Header } from "./find-header.ts";
import type { ResolvedRow } from "./merged-rows.ts";

/** A cell without a usable value. */
export type FaultyCell = {
  readonly cell: string;
  readonly found: string;
  readonly fault: CellFault;
};

/** Finds the cells without a usable value in the columns that are read. */
export const findFaultyCells = <Column extends string>(
  records: readonly ResolvedRow[],
  indexes: Header<Column>["indexes"],
  key: Column,
): FaultyCell[] => {
  const read = [...indexes.values()].flat().toSorted((one, other) => one - other);
  return records.flatMap(({ number, cells }) =>
    read.flatMap((index): FaultyCell[] => {
      const found = cellText(cells[index]);
      const isGarbledName = indexes.get(key)?.includes(index) === true && hasLostAccents(found);
      const fault = isGarbledName ? "garbled" : findCellFault(cells[index]);
      return fault ? [{ cell: `${columnName(index)}${number}`, found, fault }] : [];
    }),
  );
};

/** Finds CSV rows that an unquoted separator made longer than the header and the other rows. */
export const findShiftedRows = <Column extends string>(
  records: readonly ResolvedRow[],
  header: Header<Column>,
): FaultyCell[] => {
  const width = Math.max(...header.rows.map(({ cells }) => cells.length));
  const allLonger = records.every(({ cells }) => cells.length > width);
  return records
    .filter(({ cells }) => cells.length > width && (!allLonger || cells.slice(width).some(isFilled)))
    .map(({ number, cells }) => ({
      cell: `${columnName(width)}${number}`,
      found: cells.map(cellText).join(" | "),
      fault: "shifted",
    }));
};
