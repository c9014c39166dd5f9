import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Criterion } from "../../../schemas/scale.ts";
import type { TableRow, Workbook } from "../../../schemas/documents/workbook.ts";
import { normaliseForSearch, slugify } from "../../../schemas/values/normalise-text.ts";
import { readRowsByHeader, unescapeFormula } from "../../platform/pure/rows-by-header.ts";
import { scaleSheetText } from "./scale.messages.ts";

/** Columns of the scale spreadsheet, in order. `most` is a criterion's maximum points. */
const scaleColumns = ["name", "unit", "target", "source", "most"] as const;
type ScaleColumn = (typeof scaleColumns)[number];

/** An invalid spreadsheet cell. `twice`: an earlier criterion has the same name. */
type InvalidCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: "long" | "most" | "name" | "source" | "twice" | "unit";
};

/**
 * Result of parsing a scoring scale from a spreadsheet. `sum`: the maximum points do not add up to
 * the required total.
 */
export type ScaleParseResult =
  | { readonly outcome: "read"; readonly criteria: Criterion[] }
  | { readonly outcome: "wrong"; readonly wrong: readonly InvalidCell[] }
  | { readonly outcome: "sum"; readonly sum: number }
  | { readonly outcome: "empty" | "no-heads" | "too-many" };

const maxCellLength = 300;

/**
 * Parses the criteria below a spreadsheet's header row. A criterion without a unit or a source is
 * rejected, because it could not be measured.
 */
export const parseScaleSheet = (rows: readonly TableRow[]): ScaleParseResult => {
  const { heads } = scaleSheetText;
  const dataRows = readRowsByHeader(rows, {
    columns: scaleColumns,
    heads,
    needed: ["name", "most"],
  })
    ?.map(({ cell, at }) => {
      const cellText = (column: ScaleColumn) =>
        unescapeFormula(Line.parse(String(cell(column) ?? "")));
      return {
        name: cellText("name"),
        unit: cellText("unit"),
        target: cellText("target"),
        source: cellText("source"),
        most: cellText("most"),
        at,
      };
    })
    .filter((row) => scaleColumns.some((column) => row[column] !== "") && !isTotalRow(row));
  if (!dataRows) return { outcome: "no-heads" };
  if (dataRows.length === 0) return { outcome: "empty" };
  if (dataRows.length > scoreRules.maxCriteria) return { outcome: "too-many" };
  const ids = dataRows.map(({ name }) => slugify(name));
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
      ...(row.unit === "" ? [cellError("unit", "unit")] : []),
      ...(row.source === "" ? [cellError("source", "source")] : []),
      ...(isValidMaxPoints(row.most) ? [] : [cellError("most", "most")]),
      ...scaleColumns.flatMap((column) =>
        row[column].length > maxCellLength ? [cellError(column, "long")] : [],
      ),
    ];
  });
  if (wrong.length > 0) return { outcome: "wrong", wrong };
  const sum = dataRows.reduce((total, { most }) => total + Number(most), 0);
  if (sum !== scoreRules.totalPoints) return { outcome: "sum", sum };
  return {
    outcome: "read",
    criteria: dataRows.map(({ name, unit, target, source, most }, index) => ({
      id: ids[index] ?? "",
      name,
      unit,
      source,
      most: Number(most),
      ...(target !== "" && { target }),
    })),
  };
};

/** Users often end the table with a total row, which is skipped. */
const isTotalRow = ({ name, unit, source }: Readonly<Record<"name" | "source" | "unit", string>>) =>
  unit === "" &&
  source === "" &&
  ["", "cong", "tong", "tong cong", "tong diem"].includes(normaliseForSearch(name));

const isValidMaxPoints = (text: string) =>
  /^\d{1,3}$/.test(text) && Number(text) >= 1 && Number(text) <= scoreRules.totalPoints;

/** Builds the editable workbook of a scoring scale; with no criteria, an empty template. */
export const buildScaleWorkbook = (criteria: readonly Criterion[]): Workbook => {
  const { list, guide, notes, heads, example } = scaleSheetText;
  const columns = scaleColumns.map((column) => heads[column]);
  const toRow = (values: Partial<Record<ScaleColumn, string | number | undefined>>) =>
    scaleColumns.map((column) => values[column] ?? null);
  return {
    sheets: [
      { name: list, notes: [], columns, rows: criteria.map(toRow) },
      { name: guide, notes, columns, rows: [toRow(example)] },
    ],
  };
};
