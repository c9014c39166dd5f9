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

const maxCellLength = 300;

/**
 * Parses the criteria below a spreadsheet's header row. A criterion without a unit or a source is rejected, because it
 * could not be measured.
 */
export function parseScaleSheet(rows: readonly SheetDataRow<ScaleColumn>[]): ScaleParseResult {
  const dataRows = rows.map(({ text, at }) => ({
    name: Line.parse(text("name")),
    unit: Line.parse(text("unit")),
    target: Line.parse(text("target")),
    source: Line.parse(text("source")),
    most: Line.parse(text("most")),
    at,
  }));
  const ids = deriveIds(dataRows.map(({ name }) => name));

  const wrong = dataRows.flatMap((row, index): InvalidCell[] => {
    const cellError = (column: ScaleColumn, problem: InvalidCell["problem"]) => ({
      cell: row.at(column),
      found: row[column],
      problem,
    });
    const id = ids[index] ?? "";
    return [
      ...(id === "" ? [cellError("name", "name")] : []),
      ...(id !== "" && ids.indexOf(id) < index ? [cellError("name", "twice")] : []),
      ...(isPrintable(row.name) ? [] : [cellError("name", "unprintable")]),
      ...(row.unit === "" ? [cellError("unit", "unit")] : []),
      ...(row.source === "" ? [cellError("source", "source")] : []),
      ...(isValidMaxPoints(row.most) ? [] : [cellError("most", "most")]),
      ...scaleColumns.flatMap((column) => (row[column].length > maxCellLength ? [cellError(column, "long")] : [])),
    ];
  });
  if (wrong.length > 0) return { outcome: "wrong", wrong };

  const sum = dataRows.reduce((total, { most }) => total + parsePoints(most), 0);
  if (sum !== scoreRules.totalPoints) return { outcome: "sum", sum };

  return {
    outcome: "read",
    criteria: dataRows.map(({ name, unit, target, source, most }, index) => ({
      id: ids[index] ?? "",
      name,
      unit,
      source,
      most: parsePoints(most),
      ...(target !== "" && { target }),
    })),
  };
}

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
