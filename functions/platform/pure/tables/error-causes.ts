import type { CellError } from "#schemas/documents/table.ts";

/** One correction, with every cell that needs it. */
export type ErrorCause = Pick<CellError, "href" | "right"> & {
  /** Addresses such as `C4`, and ranges such as `C4–C37`. */
  readonly places: readonly string[];
  /** The different texts of those cells. */
  readonly found: readonly string[];
};

/** Groups a sheet's errors by their correction, in the order of each one's first cell. */
export function groupErrorsByCause(errors: readonly CellError[]): ErrorCause[] {
  const groups = Map.groupBy(errors, ({ right, href }) => JSON.stringify([right, href]));
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const cells = new Set(group.map(({ cell }) => cell));
    const found = new Set(group.map((error) => error.found));
    return { ...first, places: joinIntoRanges(cells), found: [...found] };
  });
}

/** A shorter run is as easy to read cell by cell. */
const minCellsInRange = 4;

function joinIntoRanges(cells: ReadonlySet<string>): string[] {
  const runs: string[][] = [];
  const runsByNextCell = new Map<string, string[]>();
  for (const cell of cells) {
    const run = runsByNextCell.get(cell) ?? [];
    if (run.length === 0) runs.push(run);
    run.push(cell);
    runsByNextCell.set(getCellBelow(cell), run);
  }
  return runs.flatMap((run) => (run.length < minCellsInRange ? run : `${run.at(0) ?? ""}–${run.at(-1) ?? ""}`));
}

const getCellBelow = (cell: string): string => cell.replace(/\d+$/u, (row) => String(Number(row) + 1));
