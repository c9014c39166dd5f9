import type { Page } from "#functions/ports/paging.ts";

/** The first rows of a list. */
export type CutList<Item> = { readonly items: readonly Item[]; readonly hasMore: boolean };

export const fromPage = <Item>({ items, next }: Page<Item>): CutList<Item> => ({
  items,
  hasMore: next !== undefined,
});

export async function firstOf<Item>(
  limit: number,
  list: (limit: number) => Promise<readonly Item[]>,
): Promise<CutList<Item>> {
  const items = await list(limit + 1);
  return { items: items.slice(0, limit), hasMore: items.length > limit };
}

export const none = { items: [], hasMore: false };
