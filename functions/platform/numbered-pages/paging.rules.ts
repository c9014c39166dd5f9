/** One page of a list that is held in memory. Pages are numbered from 1. */
export type ListPage<Item> = {
  readonly items: readonly Item[];
  readonly total: number;
  readonly number: number;
  readonly count: number;
};

/** Selects the page named by the `page` parameter, or the nearest one that exists. */
export function selectListPage<Item>(all: readonly Item[], query: URLSearchParams, pageSize = 10): ListPage<Item> {
  const count = Math.max(1, Math.ceil(all.length / pageSize));
  const requested = Number(query.get("page"));
  const number = Number.isInteger(requested) ? Math.min(Math.max(requested, 1), count) : 1;
  const items = all.slice((number - 1) * pageSize, number * pageSize);
  return { items, total: all.length, number, count };
}
