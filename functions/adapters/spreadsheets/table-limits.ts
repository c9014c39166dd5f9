import { maxCellChars, type TableRow } from "#schemas/documents/table.ts";
import { createInspectionBudget, defaultInspectionLimits } from "../inspection/inspection-budget.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";

/** Non-empty rows of a sheet, hidden ones included. The country has about 35,000 cooperatives. */
export const maxTableRows = 62_000;

/** Cells, shared strings, styles and ranges held in memory. Gaps within a row count too. */
const maxItems = 2_000_000;
const maxCharacters = 30_000_000;

/**
 * Thrown for a cell or comment that no spreadsheet program writes, and that would take seconds to read as a name. It is
 * an `InvalidFile`, because any other error in a compressed part counts as damage.
 */
export class LongCell extends InvalidFile {
  readonly row: number;

  constructor(row: number) {
    super("decompression-bomb", "text");
    this.row = row;
  }
}

/** Each may be searched for every name of a list. */
export const maxComments = 5_000;

export class TooManyComments extends InvalidFile {
  constructor() {
    super("decompression-bomb", "comments");
  }
}

const hasLongCell = ({ cells, struck = {} }: TableRow): boolean =>
  [...cells, ...Object.values(struck)].some((cell) => typeof cell === "string" && cell.length > maxCellChars);

/** Tracks what one uploaded table costs. Throws `InvalidFile` as soon as a limit is exceeded. */
export type TableBudget = ReturnType<typeof createTableBudget>;

/** Creates the budget of one file, whose sheets may each show up to `maxVisibleRows` rows. */
export function createTableBudget(maxVisibleRows: number) {
  const zip = createInspectionBudget({
    ...defaultInspectionLimits,
    cpuMs: 25_000,
    // A page reads the table, and must answer within `maxPageSeconds`.
    wallMs: 25_000,
    retryMs: 2_000,
    values: maxItems,
  });
  let characters = 0;
  const spendText = (text: string): void => {
    characters += text.length;
    if (characters > maxCharacters) throw new InvalidFile("decompression-bomb", "text");
  };
  const collectRows = () => {
    const rows: TableRow[] = [];
    let visible = 0;
    const add = (row: TableRow): void => {
      zip.spend(row.cells.length);
      if (hasLongCell(row)) throw new LongCell(row.number);
      if (!row.hidden) visible += 1;
      if (rows.push(row) > maxTableRows || visible > maxVisibleRows)
        throw new InvalidFile("decompression-bomb", "rows");
    };
    return { rows, add };
  };
  return { zip, spendText, collectRows };
}
