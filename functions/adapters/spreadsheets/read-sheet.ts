import type { ColumnRange, MergedRange, Table, TableCell } from "#schemas/documents/table.ts";
import { InvalidFile } from "../inspection/invalid-file.ts";
import type { ZipEntry } from "../inspection/zip-entries.ts";
import { type CellFormatter, toSerialDay } from "./display-cell.ts";
import { type AttributeReader, copyCellText, isTrue, streamXml } from "./stream-xml.ts";
import type { TableBudget } from "./table-limits.ts";

export type WorkbookContext = {
  readonly strings: readonly string[];
  /** By style index. */
  readonly formatters: readonly CellFormatter[];
  readonly uses1904Dates: boolean;
  /** Set by programs that cannot calculate. Some of them store 0 as every formula's result. */
  readonly recalculatesOnLoad: boolean;
};

type StoredCell = { type: string; style: number; hasFormula: boolean; value: string | undefined };

const maxColumns = 16_384;
const maxRanges = 200_000;

/** Reads the displayed cells of a worksheet, with its merged and hidden ranges. */
export const readSheet = async (entry: ZipEntry, workbook: WorkbookContext, budget: TableBudget): Promise<Table> => {
  const { rows, add } = budget.collectRows();
  const merges: MergedRange[] = [];
  const hiddenColumns: ColumnRange[] = [];
  let [number, column, hidden] = [0, -1, false];
  let cells: (TableCell | undefined)[] = [];
  let stored: StoredCell = { type: "n", style: 0, hasFormula: false, value: undefined };
  const open = (name: string, attribute: AttributeReader): void => {
    if (name === "c") {
      column = parseAddress(attribute("r"))?.column ?? column + 1;
      const style = Number(attribute("s") ?? 0);
      stored = { type: attribute("t") ?? "n", style, hasFormula: false, value: undefined };
    } else if (name === "row") {
      const next = Number(attribute("r") ?? number + 1);
      if (!Number.isSafeInteger(next) || next <= number) throw new InvalidFile("damaged", "row");
      [number, column, hidden, cells] = [next, -1, isHidden(attribute, "ht"), []];
    } else if (name === "col" && isHidden(attribute, "width"))
      hiddenColumns.push({
        left: Number(attribute("min")) - 1,
        right: Number(attribute("max")) - 1,
      });
    else if (name === "mergeCell") merges.push(...parseRange(attribute("ref")));
    if (column >= maxColumns || hiddenColumns.length > maxColumns || merges.length > maxRanges)
      throw new InvalidFile("decompression-bomb", "ranges");
  };
  const close = (name: string, text: string, parent: string): void => {
    if (name === "v" || (name === "t" && parent !== "rPh")) {
      budget.spendText(text);
      stored.value = (stored.value ?? "") + text;
    } else if (name === "f") stored.hasFormula = true;
    else if (name === "c") {
      const cell = displayCell(stored, workbook);
      if (stored.type === "s" && typeof cell === "string") budget.spendText(cell);
      if (cell !== "") cells[column] = cell;
    } else if (name === "row" && cells.length > 0)
      // The copy has no spare capacity.
      add({ number, cells: cells.slice(), ...(hidden && { hidden }) });
  };
  await streamXml(entry, budget, { open, close });
  return { rows, merges, hiddenColumns, delimited: false };
};

const isHidden = (attribute: AttributeReader, size: "ht" | "width"): boolean =>
  isTrue(attribute("hidden")) || Number(attribute(size)) === 0;

const displayCell = (stored: StoredCell, workbook: WorkbookContext): TableCell => {
  const { type, value = "" } = stored;
  if (lacksResult(stored, workbook)) return { kind: "uncalculated" };
  if (value === "") return "";
  if (type === "b") return isTrue(value) ? "TRUE" : "FALSE";
  if (type === "e") return copyCellText(value);
  const parsed = parseValue(type, value, workbook);
  if (parsed === undefined || (typeof parsed === "number" && !Number.isFinite(parsed)))
    throw new InvalidFile("damaged", "cell");
  return workbook.formatters[stored.style]?.(parsed) ?? parsed;
};

const lacksResult = ({ hasFormula, type, value }: StoredCell, workbook: WorkbookContext): boolean =>
  hasFormula &&
  (value === undefined ||
    (value === "" && type !== "str") ||
    (value === "0" && type === "n" && workbook.recalculatesOnLoad));

const parseValue = (type: string, value: string, { strings, uses1904Dates }: WorkbookContext) => {
  if (type === "s") return strings[Number(value)];
  if (type === "d") return toSerialDay(value, uses1904Dates);
  return type === "n" ? Number(value) : copyCellText(value);
};

/** Parses an address such as `B7` into a zero-based column and a row number. */
const parseAddress = (address = "") => {
  const [, letters, digits] = /^([A-Z]{1,3})(\d{1,7})$/u.exec(address) ?? [];
  if (letters === undefined) return undefined;
  const column = letters.split("").reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0);
  return { column: column - 1, row: Number(digits) };
};

const parseRange = (reference = ""): MergedRange[] => {
  const [from, to] = reference.split(":").map((address) => parseAddress(address));
  return from && to ? [{ top: from.row, left: from.column, bottom: to.row, right: to.column }] : [];
};
