import type { Child } from "hono/jsx";
import { keepNumbersWhole } from "./document-numbers.tsx";

type Column<Key extends string> = {
  readonly key: Key;
  readonly title: string;
  /** Aligns the cells to the right, and implies `labelled`. */
  readonly numeric?: boolean;
  /** A list on a phone has no column heads, so a cell that is unclear alone, such as a date, repeats its title. */
  readonly labelled?: boolean;
  /** Gives a list's cell a line of its own, or hides a column that a phone's reader can do without. */
  readonly onPhone?: "own-line" | "omitted" | undefined;
};

type Row<Key extends string> = Readonly<Record<Key, Child>>;

type Props<Key extends string> = {
  /** On a phone, each row of a list is a name above one grey line. Figures stay a table. */
  readonly kind?: "list" | "figures";
  readonly caption: string;
  /** Shows the caption only to screen readers, for when a nearby heading repeats it. */
  readonly captionHidden?: boolean;
  /** The first column is the row header. */
  readonly columns: readonly Column<Key>[];
  readonly rows: readonly Row<Key>[];
  /** A footer row of totals. */
  readonly total?: Row<Key> | undefined;
  /** Text shown instead of the table when there are no rows. */
  readonly empty?: string;
};

export function DataTable<Key extends string>(props: Props<Key>) {
  const { kind = "list", caption, captionHidden = false, columns, rows, total, empty } = props;
  if (rows.length === 0 && empty !== undefined) return <p class="empty">{empty}</p>;

  const table = (
    <table class={`board-table ${kind}`}>
      <caption class={captionHidden ? "hidden" : undefined}>{caption}</caption>
      <thead>
        <tr>
          {columns.map((column) => (
            <th scope="col" class={classOf(column)}>
              {column.title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{rows.map((row) => renderRow(columns, row))}</tbody>
      {total !== undefined && <tfoot>{renderRow(columns, total)}</tfoot>}
    </table>
  );
  if (kind === "list") return table;

  // Many columns or enlarged text scroll inside the page, which a keyboard can do only where it has the focus.
  return (
    <div class="scroll" role="group" aria-label={caption} tabindex={0}>
      {table}
    </div>
  );
}

const renderRow = <Key extends string>(columns: readonly Column<Key>[], row: Row<Key>) => (
  <tr>
    {columns.map((column, index) =>
      index === 0 ? (
        <th scope="row">{row[column.key]}</th>
      ) : (
        <td data-label={labelOf(column)} class={classOf(column)}>
          {keepNumbersWhole(row[column.key])}
        </td>
      ),
    )}
  </tr>
);

const labelOf = ({ title, numeric = false, labelled = numeric }: Column<string>) => (labelled ? title : undefined);

const classOf = ({ numeric, onPhone }: Column<string>) =>
  [numeric && "number", onPhone].filter(Boolean).join(" ") || undefined;
