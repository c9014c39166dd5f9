import type { CellComment, NamedTable } from "#schemas/documents/table.ts";
import { convertLegacyFont } from "#schemas/values/legacy-fonts.ts";
import { cellText, isFilled } from "../cells.ts";
import { type Header, isHiddenColumn } from "../find-header.ts";
import { isSerialLabel } from "../match-headings.ts";

export type UnreadCell = { readonly heading: string; readonly text: string };

/** A comment has no heading of its own. */
export type AttachedCell = UnreadCell & { readonly comment?: CellComment };

/**
 * Maps each row's number to its comments and to the remarks that are merged down over it. A merged cell's comment is
 * about each of its rows.
 */
export function mapAttachedCells(
  table: NamedTable,
  { indexes, labels }: Pick<Header<string>, "indexes" | "labels">,
): ReadonlyMap<number, readonly AttachedCell[]> {
  const read = new Set([...indexes.values()].flat());
  const isRemark = (index: number) =>
    !read.has(index) && !isHiddenColumn(table, index) && !isSerialLabel(labels[index] ?? "");
  const commentsByRow = Map.groupBy(table.comments ?? [], ({ row }) => row);
  const mergesByTop = Map.groupBy(table.merges, ({ top }) => top);

  const attached = new Map<number, AttachedCell[]>();
  const open = new Map<number, { readonly bottom: number; readonly cells: readonly AttachedCell[] }>();
  for (const { number, cells } of table.rows) {
    for (const [column, { bottom }] of open) if (bottom < number) open.delete(column);
    const comments = (commentsByRow.get(number) ?? []).map(toAttachedCell);
    const all = [...comments, ...[...open.values()].flatMap((merge) => merge.cells)];
    if (all.length > 0) attached.set(number, all);

    for (const { left, bottom } of mergesByTop.get(number) ?? []) {
      const remark = { heading: labels[left] ?? "", text: convertLegacyFont(cellText(cells[left])) };
      const own = isFilled(cells[left]) && isRemark(left) ? [remark] : [];
      open.set(left, { bottom, cells: [...own, ...comments.filter(({ comment }) => comment?.column === left)] });
    }
  }
  return attached;
}

const toAttachedCell = (comment: CellComment): AttachedCell => ({
  heading: "",
  text: convertLegacyFont(comment.text),
  comment,
});
