import type { SheetDataRow, TableSpec } from "#functions/platform/pure/tables/rows-by-header.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Workbook } from "#schemas/documents/workbook.ts";
import type { Criterion } from "#schemas/nominations/scale.ts";
import { Line } from "#schemas/primitives.ts";
import { idForName } from "#schemas/values/normalise-text.ts";
import { isPrintable } from "#schemas/values/printable.ts";
import { scaleSheetText } from "./scale.messages.ts";

/** Columns of the scale spreadsheet, in order. `most` is a criterion's maximum points. */
const scaleColumns = ["name", "unit", "target", "source", "most"] as const;
type ScaleColumn = (typeof scaleColumns)[number];

const { heads } = scaleSheetText;

/** The scale spreadsheet, with the headings that offices use instead of the template's. */
export const scaleTable: TableSpec<ScaleColumn> = {
  columns: scaleColumns,
  needed: ["name", "unit", "source", "most"],
  key: "name",
  details: ["unit", "source"],
  maxRows: scoreRules.maxCriteria,
  helpSheets: [scaleSheetText.guide],
  headings: {
    name: {
      title: heads.name,
      aliases: ["Tên tiêu chí", "Nội dung tiêu chí", "Tiêu chí thi đua", "Nội dung"],
    },
    unit: { title: heads.unit, aliases: ["ĐVT", "Đơn vị"] },
    target: { title: heads.target, aliases: ["Chỉ tiêu giao", "Mục tiêu"] },
    source: { title: heads.source, aliases: ["Nguồn", "Nguồn dữ liệu"] },
    most: { title: heads.most, aliases: ["Điểm chuẩn", "Thang điểm", "Số điểm tối đa"] },
  },
};

/** An invalid spreadsheet cell. `twice`: an earlier criterion has the same name. */
type InvalidCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: "long" | "most" | "name" | "source" | "twice" | "unit" | "unprintable";
};

/**
 * Result of parsing a scoring scale from a spreadsheet. `sum`: the maximum points do not add up to the required total.
 */
export type ScaleParseResult =
  | { readonly outcome: "read"; readonly criteria: Criterion[] }
  | { readonly outcome: "wrong"; readonly wrong: readonly InvalidCell[] }
  | { readonly outcome: "sum"; readonly sum: number };

type CriterionRow = Readonly<Record<ScaleColumn, string>> & {
  /** Derived from the name, and empty if the name yields none. */
  readonly id: string;
  readonly at: SheetDataRow<ScaleColumn>["at"];
};

const maxCellLength = 300;

/**
 * Parses the criteria below a spreadsheet's header row. A criterion without a unit or a source is rejected, because it
 * could not be measured.
 */
export function parseScaleSheet(rows: readonly SheetDataRow<ScaleColumn>[]): ScaleParseResult {
  const criterionRows = readCriterionRows(rows);
  const wrong = criterionRows.flatMap((row, index) => validateRow(row, criterionRows.slice(0, index)));
  if (wrong.length > 0) return { outcome: "wrong", wrong };

  const criteria = criterionRows.map(toCriterion);
  const sum = criteria.reduce((total, { most }) => total + most, 0);
  if (sum !== scoreRules.totalPoints) return { outcome: "sum", sum };

  return { outcome: "read", criteria };
}

function readCriterionRows(rows: readonly SheetDataRow<ScaleColumn>[]): CriterionRow[] {
  const cleanRows = rows.map(({ text, at }) => ({
    name: Line.parse(text("name")),
    unit: Line.parse(text("unit")),
    target: Line.parse(text("target")),
    source: Line.parse(text("source")),
    most: Line.parse(text("most")),
    at,
  }));
  const ids = deriveIds(cleanRows.map(({ name }) => name));
  return cleanRows.map((row, index) => ({ ...row, id: ids[index] ?? "" }));
}

function validateRow(row: CriterionRow, rowsAbove: readonly CriterionRow[]): InvalidCell[] {
  const invalidCells: InvalidCell[] = [];
  const report = (column: ScaleColumn, problem: InvalidCell["problem"]) => {
    invalidCells.push({ cell: row.at(column), found: row[column], problem });
  };

  if (row.id === "") report("name", "name");
  else if (rowsAbove.some(({ id }) => id === row.id)) report("name", "twice");
  if (!isPrintable(row.name)) report("name", "unprintable");
  if (row.unit === "") report("unit", "unit");
  if (row.source === "") report("source", "source");
  if (!isValidMaxPoints(row.most)) report("most", "most");

  for (const column of scaleColumns) {
    if (row[column].length > maxCellLength) report(column, "long");
  }
  return invalidCells;
}

const toCriterion = ({ id, name, unit, target, source, most }: CriterionRow): Criterion => ({
  id,
  name,
  unit,
  source,
  most: parsePoints(most),
  ...(target !== "" && { target }),
});

function deriveIds(names: readonly string[]): string[] {
  const named: { readonly id: string; readonly name: string }[] = [];
  // Every pair of names is compared, so one that is refused as too long is cut first.
  for (const name of names.map((text) => text.slice(0, maxCellLength)))
    named.push({ id: idForName(name, named), name });
  return named.map(({ id }) => id);
}

/** Reads whole points: "20", "20,0" or "20 điểm". NaN for "1.000", which may mean a thousand. */
const parsePoints = (text: string): number => Number(/^\+?(\d{1,3})(?:[.,]00?)?(?: ?(?:điểm|đ))?$/iu.exec(text)?.[1]);

const isValidMaxPoints = (text: string): boolean =>
  parsePoints(text) >= 1 && parsePoints(text) <= scoreRules.totalPoints;

/** Builds the editable workbook of a scoring scale; with no criteria, an empty template. */
export function buildScaleWorkbook(criteria: readonly Criterion[]): Workbook {
  const { list, guide, notes, example } = scaleSheetText;
  const columns = scaleColumns.map((column) => heads[column]);
  const toRow = (values: Partial<Record<ScaleColumn, string | number | undefined>>) =>
    scaleColumns.map((column) => values[column] ?? null);
  return {
    sheets: [
      { name: list, notes: [], columns, rows: criteria.map(toRow) },
      { name: guide, notes, columns, rows: [toRow(example)] },
    ],
  };
}
