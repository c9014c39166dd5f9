import { isFilled } from "./cells.ts";
import type { ResolvedRow } from "./merged-rows.ts";

type NumberedRecord = { readonly row: ResolvedRow; readonly name: string; readonly hasAllDetails: boolean };

/** More unnumbered rows than this at a group's end were added later, and continue nothing. */
const maxContinuedRows = 2;

/**
 * Returns the rows of one group that lack a number below a row that has one. Each may continue the row above. A
 * complete row is exempt where the numbers count something larger, such as its unit: its number is merged, or most rows
 * have none.
 */
export function findUnnumbered(records: readonly NumberedRecord[], serialIndex: number): number[] {
  const isNumbered = records.map(({ row }) => isFilled(row.cells[serialIndex]));
  const [first, last] = [isNumbered.indexOf(true), isNumbered.lastIndexOf(true)];
  if (first < 0) return [];
  const end = records.length - 1 - last > maxContinuedRows ? last : records.length;
  const countsRows = isNumbered.filter(Boolean).length >= records.length / 2;
  return records.flatMap(({ row, name, hasAllDetails }, index) => {
    if (index < first || index > end || isNumbered[index] === true || name === "") return [];
    const isComplete = hasAllDetails && row.ownCellCount > 1 && !/^\p{Ll}/u.test(name);
    return isComplete && (row.sharesSerial || !countsRows) ? [] : [row.number];
  });
}
