/**
 * Cuts one page out of a list that is held in memory, in the shape that `PageLinks` takes. The cursor is an offset; one
 * that is malformed or past the end starts the list again.
 */
export function slicePage<Item>(
  all: readonly Item[],
  size: number,
  cursor: string | null | undefined,
): { readonly items: Item[]; readonly next?: string } {
  const offset = /^\d+$/u.test(cursor ?? "") && Number(cursor) < all.length ? Number(cursor) : 0;
  const end = offset + size;
  return { items: all.slice(offset, end), ...(end < all.length && { next: String(end) }) };
}
