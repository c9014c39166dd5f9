import type { Table } from "#schemas/documents/table.ts";
import { hasLostAccents } from "#schemas/values/damaged-text.ts";
import { cellText, columnName, findCellProblem } from "./cells.ts";
import type { Header } from "./find-header.ts";
import type { HeaderSpec } from "./match-headings.ts";

type HeaderRefusal =
  /** `row` is the one that comes nearest to a header. */
  | { readonly outcome: "no-heads"; readonly missing: readonly string[]; readonly row?: number }
  | { readonly outcome: "hidden-column" | "twice"; readonly title: string; readonly at: string }
  | { readonly outcome: "encoding"; readonly row: number };

/** Names the reason why a table has no usable header. */
export function explainHeader<Column extends string>(
  table: Table,
  { headings, needed }: HeaderSpec<Column>,
  header: Header<Column> | undefined,
): HeaderRefusal {
  const missing = header?.missing ?? needed;
  const row = header?.rows[0]?.number;

  const [ambiguous] = header?.ambiguous ?? [];
  if (ambiguous && missing.length === 0) {
    const at = ambiguous[1].map((index) => `${columnName(index)}${row}`).join(", ");
    return { outcome: "twice", title: headings[ambiguous[0]].title, at };
  }

  const hidden = header?.hidden.find(([column]) => missing.includes(column));
  if (hidden)
    return {
      outcome: "hidden-column",
      title: headings[hidden[0]].title,
      at: columnName(hidden[1]),
    };

  const garbled = table.rows
    .slice(0, 10)
    .find(({ cells }) => cells.some((cell) => findCellProblem(cell) === "garbled" || hasLostAccents(cellText(cell))));
  if (garbled) return { outcome: "encoding", row: garbled.number };

  return {
    outcome: "no-heads",
    missing: missing.map((column) => headings[column].title),
    ...(row !== undefined && { row }),
  };
}
