export type PageReader<Item> = (cursor?: string) => Promise<{ readonly items: Item[]; readonly next?: string }>;

export async function listAllPages<Item>(listPage: PageReader<Item>, cursor?: string): Promise<Item[]> {
  const { items, next } = await listPage(cursor);
  return next === undefined ? items : [...items, ...(await listAllPages(listPage, next))];
}
