import { AsyncLocalStorage } from "node:async_hooks";
import { reportHandledError } from "./report-failure.ts";
import { isReadingRecent, once } from "./request-cache.ts";

/*
 * A page learns the keys of its items one batch after another. Sending its form, or loading it
 * again, needs mostly the same items, so a warm function remembers their keys and reads them all in
 * the first batch. A hint only chooses keys: every item is read fresh, into the request's cache.
 * Hints change the order of reads, so a page must ask for them with `usesReadHints`.
 */

/** The reads of one request, by the key of their item. */
type Hints = Map<string, () => Promise<unknown>>;

/** A page that reads more items is a list, and its next request is for other items. */
const maxItemsPerPage = 25;
const maxRememberedVisits = 1_000;

const rememberedVisits = /* @__PURE__ */ once(() => new Map<string, Hints>());
const recording = new AsyncLocalStorage<Hints>();

/** Notes that the page being shown reads an item fresh, and how to read it again. */
export function noteItemRead(key: string, read: () => Promise<unknown>): void {
  if (!isReadingRecent()) recording.getStore()?.set(key, read);
}

/**
 * Runs a request while reading the items that this function read when it last showed the page.
 * `visit` names the page and its visitor. A request that `showsPage` replaces those hints.
 */
export async function withReadHints<Result>(
  { visit, showsPage }: { readonly visit: string; readonly showsPage: boolean },
  run: () => Promise<Result>,
): Promise<Result> {
  const prefetched = [...(rememberedVisits().get(visit)?.values() ?? [])].map((read) =>
    // A failed read is not cached, so the page's own read repeats it and reports the error.
    read().catch((error: unknown) => {
      reportHandledError(error, "Prefetch record");
    }),
  );
  try {
    return await (showsPage ? recordHints(visit, run) : run());
  } finally {
    // Lambda freezes the function after its response, and would leave a read half done.
    await Promise.all(prefetched);
  }
}

async function recordHints<Result>(visit: string, show: () => Promise<Result>): Promise<Result> {
  const visits = rememberedVisits();
  // First, so that a visitor who is now refused keeps no hints.
  visits.delete(visit);
  const hints: Hints = new Map();
  const result = await recording.run(hints, show);
  if (hints.size > 0 && hints.size <= maxItemsPerPage) visits.set(visit, hints);
  const [oldest] = visits.keys();
  if (oldest !== undefined && visits.size > maxRememberedVisits) visits.delete(oldest);
  return result;
}
