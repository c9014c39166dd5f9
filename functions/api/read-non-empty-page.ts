import type { Page } from "#functions/ports/paging.ts";

/** A page can cost several table requests, and a request may make twenty. */
const maxReads = 4;

/** Reads pages of a filtered list until one has items, the list ends, or the request has read enough. */
export async function readNonEmptyPage<Item>(
  after: string | undefined,
  readPage: (cursor: string | undefined) => Promise<Page<Item>>,
  reads = maxReads,
): Promise<Page<Item>> {
  const page = await readPage(after);
  return page.items.length > 0 || page.next === undefined || reads === 1
    ? page
    : readNonEmptyPage(page.next, readPage, reads - 1);
}
