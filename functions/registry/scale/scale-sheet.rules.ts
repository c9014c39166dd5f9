import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Criterion } from "../../../schemas/scale.ts";
import type { TableRow, Workbook } from "../../../schemas/papers/workbook.ts";
import { plainText, slugOf } from "../../../schemas/values/plain-text.ts";
import { rowsBelowHeads, unguarded } from "../../platform/pure/rows-below-heads.ts";
import { scaleSheet } from "./scale.messages.ts";

/** The columns of a scale, in their order. */
const scaleColumns = ["name", "unit", "target", "source", "most"] as const;
type ScaleColumn = (typeof scaleColumns)[number];

/** What is wrong with a cell; `twice`: a criterion above is called so. */
type WrongCell = {
  readonly cell: string;
  readonly found: string;
  readonly problem: "long" | "most" | "name" | "source" | "twice" | "unit";
};

/** A scale as a spreadsheet says it; `sum` is what its points come to where that is not the whole. */
export type ReadScale =
  | { readonly outcome: "read"; readonly criteria: Criterion[] }
  | { readonly outcome: "wrong"; readonly wrong: readonly WrongCell[] }
  | { readonly outcome: "sum"; readonly sum: number }
  | { readonly outcome: "empty" | "no-heads" | "too-many" };

const longest = 300;

/** Reads the criteria below the heads. One that nobody could count is refused: it lacks a unit or a source. */
export const readScale = (rows: readonly TableRow[]): ReadScale => {
  const { heads } = scaleSheet;
  const filled = rowsBelowHeads(rows, { columns: scaleColumns, heads, needed: ["name", "most"] })
    ?.map(({ cell, at }) => {
      const of = (column: ScaleColumn) => unguarded(Line.parse(String(cell(column) ?? "")));
      return {
        name: of("name"),
        unit: of("unit"),
        target: of("target"),
        source: of("source"),
        most: of("most"),
        at,
      };
    })
    .filter((row) => scaleColumns.some((column) => row[column] !== "") && !isTotal(row));
  if (!filled) return { outcome: "no-heads" };
  if (filled.length === 0) return { outcome: "empty" };
  if (filled.length > scoreRules.mostCriteria) return { outcome: "too-many" };
  const ids = filled.map(({ name }) => slugOf(name));
  const wrong = filled.flatMap((row, index): WrongCell[] => {
    const is = (column: ScaleColumn, problem: WrongCell["problem"]) => ({
      cell: row.at(column),
      found: row[column],
      problem,
    });
    const id = ids[index] ?? "";
    return [
      ...(id === "" ? [is("name", "name")] : []),
      ...(id !== "" && ids.indexOf(id) < index ? [is("name", "twice")] : []),
      ...(row.unit === "" ? [is("unit", "unit")] : []),
      ...(row.source === "" ? [is("source", "source")] : []),
      ...(isMost(row.most) ? [] : [is("most", "most")]),
      ...scaleColumns.flatMap((column) =>
        row[column].length > longest ? [is(column, "long")] : [],
      ),
    ];
  });
  if (wrong.length > 0) return { outcome: "wrong", wrong };
  const sum = filled.reduce((all, { most }) => all + Number(most), 0);
  if (sum !== scoreRules.whole) return { outcome: "sum", sum };
  return {
    outcome: "read",
    criteria: filled.map(({ name, unit, target, source, most }, index) => ({
      id: ids[index] ?? "",
      name,
      unit,
      source,
      most: Number(most),
      ...(target !== "" && { target }),
    })),
  };
};

/** People like to end such a table with its total. */
const isTotal = ({ name, unit, source }: Readonly<Record<"name" | "source" | "unit", string>>) =>
  unit === "" &&
  source === "" &&
  ["", "cong", "tong", "tong cong", "tong diem"].includes(plainText(name));

const isMost = (text: string) =>
  /^\d{1,3}$/.test(text) && Number(text) >= 1 && Number(text) <= scoreRules.whole;

/** A scale as a spreadsheet to be changed; without one, an empty table. */
export const scaleWorkbook = (criteria: readonly Criterion[]): Workbook => {
  const { list, guide, notes, heads, example } = scaleSheet;
  const columns = scaleColumns.map((column) => heads[column]);
  const row = (of: Partial<Record<ScaleColumn, string | number | undefined>>) =>
    scaleColumns.map((column) => of[column] ?? null);
  return {
    sheets: [
      { name: list, notes: [], columns, rows: criteria.map(row) },
      { name: guide, notes, columns, rows: [row(example)] },
    ],
  };
};
