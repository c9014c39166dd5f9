import type { Child } from "hono/jsx";

/** A table column. `numeric` columns are right-aligned with tabular figures. */
type Column<Key extends string> = {
  readonly key: Key;
  readonly title: string;
  readonly numeric?: boolean;
};

type Props<Key extends string> = {
  readonly caption: string;
  /** Shows the caption only to screen readers, for when a nearby heading repeats it. */
  readonly captionHidden?: boolean;
  /** The first column is the row header. */
  readonly columns: readonly Column<Key>[];
  readonly rows: readonly Readonly<Record<Key, Child>>[];
  /** A footer row of totals. */
  readonly total?: Readonly<Record<Key, Child>> | undefined;
  /** Text shown instead of the table when there are no rows. */
  readonly empty?: string;
};

/** A responsive table that becomes a list of cards on narrow screens. */
export const DataTable = <Key extends string>({
  caption,
  captionHidden = false,
  columns,
  rows,
  total,
  empty,
}: Props<Key>) =>
  rows.length === 0 && empty !== undefined ? (
    <p class="empty">{empty}</p>
  ) : (
    <table class="board-table">
      <caption class={captionHidden ? "hidden" : undefined}>{caption}</caption>
      <thead>
        <tr>
          {columns.map(({ title, numeric }) => (
            <th scope="col" class={numeric === true ? "number" : undefined}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{rows.map((row) => renderRow(columns, row))}</tbody>
      {total !== undefined && <tfoot>{renderRow(columns, total)}</tfoot>}
    </table>
  );

const renderRow = <Key extends string>(columns: readonly Column<Key>[], row: Readonly<Record<Key, Child>>) => (
  <tr>
    {columns.map(({ key, title, numeric }, index) =>
      index === 0 ? (
        <th scope="row">{row[key]}</th>
      ) : (
        <td data-label={title} class={numeric === true ? "number" : undefined}>
          {row[key]}
        </td>
      ),
    )}
  </tr>
);
