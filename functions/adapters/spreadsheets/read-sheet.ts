import type { ColumnRange, MergedRange, Table, TableCell } from "#schemas/documents/table.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import type { ZipEntry } from "../inspection/zip-entries.ts";
import { type CellFormatter, toSerialDay } from "./display-cell.ts";
import { type AttributeReader, copyCellText, isTrue, streamXml } from "./stream-xml.ts";
import type { TableBudget } from "./table-limits.ts";
import { createRunCollector, joinRuns, type RichText } from "./text-runs.ts";

export type CellStyle = { readonly format: CellFormatter; readonly struck: boolean };

export type WorkbookContext = {
  readonly strings: readonly RichText[];
  /** By style index. */
  readonly styles: readonly CellStyle[];
  /** The indexes of the conditional formats that strike text out. */
  readonly struckConditions: ReadonlySet<number>;
  readonly uses1904Dates: boolean;
  /** Set by programs that cannot calculate. Some of them store 0 as every formula's result. */
  readonly recalculatesOnLoad: boolean;
};

type StoredCell = { type: string; style: number; isStruck: boolean; hasFormula: boolean; value: string | undefined };

const maxColumns = 16_384;
const maxRanges = 200_000;

/** Reads the displayed cells of a worksheet, with its merged and hidden ranges. */
export async function readSheet(entry: ZipEntry, workbook: WorkbookContext, budget: TableBudget): Promise<Table> {
  const { rows, add } = budget.collectRows();
  const cells = createCellReader(workbook, budget, add);
  const ranges = createRangeReader(workbook);

  const open = (name: string, attribute: AttributeReader): void => {
    cells.open(name, attribute);
    ranges.open(name, attribute);
  };
  await streamXml(entry, budget, { open, close: cells.close });

  const { merges, hiddenColumns, strikeRules } = ranges;
  return { rows, merges, hiddenColumns, strikeRules: [...strikeRules], delimited: false };
}

/** The row that is being read. */
type OpenRow = {
  readonly number: number;
  readonly hidden: boolean;
  readonly isStruck: boolean;
  readonly cells: (TableCell | undefined)[];
  /** The struck-out text, by column. */
  struck?: Record<number, TableCell>;
};

/** Listens to a sheet's rows and cells, and passes each row that has content to `addRow`. */
function createCellReader(
  workbook: WorkbookContext,
  budget: TableBudget,
  addRow: (row: Table["rows"][number]) => void,
) {
  const runs = createRunCollector(budget);
  let row: OpenRow = { number: 0, hidden: false, isStruck: false, cells: [] };
  let column = -1;
  let stored: StoredCell = { type: "n", style: 0, isStruck: false, hasFormula: false, value: undefined };

  const open = (name: string, attribute: AttributeReader): void => {
    runs.open(name, attribute);
    if (name === "row") {
      row = startRow(attribute, row.number, workbook);
      column = -1;
    } else if (name === "c") {
      column = parseAddress(attribute("r"))?.column ?? column + 1;
      if (column >= maxColumns) throw new InvalidFile("decompression-bomb", "ranges");
      stored = startCell(attribute, row, workbook);
    }
  };

  const addValue = (text: string): void => {
    budget.spendText(text);
    stored.value = (stored.value ?? "") + text;
  };

  const endCell = (): void => {
    const [cell, removed] = displayCell(stored, runs.take(), workbook);
    const isSharedString = stored.type === "s";
    if (isSharedString) for (const part of [cell, removed]) if (typeof part === "string") budget.spendText(part);
    if (cell !== "") row.cells[column] = cell;
    if (removed !== "") (row.struck ??= {})[column] = removed;
  };

  const endRow = (): void => {
    const { number, cells, hidden, struck } = row;
    if (cells.length === 0 && !struck) return;
    // A copy takes less memory than the array that grew, because it has no spare capacity.
    addRow({ number, cells: cells.slice(), ...(hidden && { hidden }), ...(struck && { struck }) });
  };

  const close = (name: string, text: string, parent: string): void => {
    runs.close(name, text, parent);
    if (name === "v") addValue(text);
    else if (name === "f") stored.hasFormula = true;
    else if (name === "c") endCell();
    else if (name === "row") endRow();
  };

  return { open, close };
}

function startRow(attribute: AttributeReader, previousNumber: number, workbook: WorkbookContext): OpenRow {
  const number = Number(attribute("r") ?? previousNumber + 1);
  if (!Number.isSafeInteger(number) || number <= previousNumber) throw new InvalidFile("damaged", "row");
  return { number, hidden: isHidden(attribute, "ht"), isStruck: hasStruckStyle(attribute, workbook), cells: [] };
}

function startCell(attribute: AttributeReader, row: OpenRow, workbook: WorkbookContext): StoredCell {
  // Programs differ on whether a cell without a style shows its row's. Treating the cell as struck out is the safer
  // choice, because the user is told about text that was left out.
  const inheritsStrike = row.isStruck && attribute("s") === undefined;
  return {
    type: attribute("t") ?? "n",
    style: Number(attribute("s") ?? 0),
    isStruck: hasStruckStyle(attribute, workbook) || inheritsStrike,
    hasFormula: false,
    value: undefined,
  };
}

/** Listens to a sheet's merged cells, its hidden columns, and the conditional formats that strike text out. */
function createRangeReader({ struckConditions }: WorkbookContext) {
  const merges: MergedRange[] = [];
  const hiddenColumns: ColumnRange[] = [];
  const strikeRules = new Set<string>();
  let ruleRange = "";

  const open = (name: string, attribute: AttributeReader): void => {
    if (name === "col" && isHidden(attribute, "width"))
      hiddenColumns.push({ left: Number(attribute("min")) - 1, right: Number(attribute("max")) - 1 });
    if (name === "mergeCell") merges.push(...parseRange(attribute("ref")));
    if (name === "conditionalFormatting") ruleRange = copyCellText(attribute("sqref")?.slice(0, 80) ?? "");
    if (name === "cfRule" && struckConditions.has(Number(attribute("dxfId")))) strikeRules.add(ruleRange);

    if (hiddenColumns.length > maxColumns || merges.length + strikeRules.size > maxRanges)
      throw new InvalidFile("decompression-bomb", "ranges");
  };

  return { open, merges, hiddenColumns, strikeRules };
}

const hasStruckStyle = (attribute: AttributeReader, { styles }: WorkbookContext): boolean =>
  styles[Number(attribute("s") ?? 0)]?.struck === true;

const isHidden = (attribute: AttributeReader, size: "ht" | "width"): boolean =>
  isTrue(attribute("hidden")) || Number(attribute(size)) === 0;

/** Returns what a cell displays: first what stands, then what is struck out. */
function displayCell(stored: StoredCell, inline: RichText, workbook: WorkbookContext): [TableCell, TableCell] {
  const rich = stored.type === "s" && stored.value ? workbook.strings[Number(stored.value)] : inline;
  if (rich === undefined) throw new InvalidFile("damaged", "cell");
  const format = (value: string | number): TableCell =>
    value === "" ? "" : (workbook.styles[stored.style]?.format(value) ?? value);
  if (typeof rich !== "string") {
    const pick = (struck: boolean) => joinRuns(rich.filter((run) => (run.struck ?? stored.isStruck) === struck));
    return [format(pick(false)), pick(true)];
  }
  const cell = rich !== "" || stored.type === "s" ? format(rich) : displayValue(stored, workbook, format);
  return stored.isStruck ? ["", cell] : [cell, ""];
}

function displayValue(
  stored: StoredCell,
  workbook: WorkbookContext,
  format: (value: string | number) => TableCell,
): TableCell {
  const { type, value = "" } = stored;
  if (lacksResult(stored, workbook)) return { kind: "uncalculated" };
  if (value === "") return "";
  if (type === "b") return isTrue(value) ? "TRUE" : "FALSE";
  if (type === "e") return copyCellText(value);
  const parsed = parseValue(type, value, workbook);
  if (typeof parsed === "number" && !Number.isFinite(parsed)) throw new InvalidFile("damaged", "cell");
  return format(parsed);
}

const lacksResult = ({ hasFormula, type, value }: StoredCell, workbook: WorkbookContext): boolean =>
  hasFormula &&
  (value === undefined ||
    (value === "" && type !== "str") ||
    (value === "0" && type === "n" && workbook.recalculatesOnLoad));

function parseValue(type: string, value: string, { uses1904Dates }: WorkbookContext) {
  if (type === "d") return toSerialDay(value, uses1904Dates);
  return type === "n" ? Number(value) : copyCellText(value);
}

/** Parses an address such as `B7` into a zero-based column and a row number. */
export function parseAddress(address = "") {
  const [, letters, digits] = /^([A-Z]{1,3})(\d{1,7})$/u.exec(address) ?? [];
  if (letters === undefined) return undefined;
  const column = letters.split("").reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { column: column - 1, row: Number(digits) };
}

function parseRange(reference = ""): MergedRange[] {
  const [from, to] = reference.split(":").map((address) => parseAddress(address));
  return from && to ? [{ top: from.row, left: from.column, bottom: to.row, right: to.column }] : [];
}
