import { AsyncLocalStorage } from "node:async_hooks";
import { reportHandledError } from "./report-failure.ts";
import { isReadingRecent, once } from "./request-cache.ts";

/*
 * A page learns the keys of its items one batch after another. Sending its form, or loading it
 * again, needs mostly the same items, so a warm function remembers their keys and reads them all in
 * the first batch. A hint only chooses keys: every item is read fresh, into the request's cache.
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

/** Starts to read the items that this function read when it last showed the page to the visitor. */
export function prefetchHinted(visit: string): void {
  for (const read of rememberedVisits().get(visit)?.values() ?? []) {
    // A failed read is not cached, so the page's own read repeats it and reports the error.
    read().catch((error: unknown) => {
      reportHandledError(error, "Prefetch record");
    });
  }
}

/** Shows a page and remembers which items it read. `visit` names the page and its visitor. */
export async function withHintsRecorded<Result>(
  visit: string,
  show: () => Promise<Result>,
): Promise<Result> {
  const hints: Hints = new Map();
  const result = await recording.run(hints, show);
  const visits = rememberedVisits();
  visits.delete(visit);
  if (hints.size > 0 && hints.size <= maxItemsPerPage) visits.set(visit, hints);
  const [oldest] = visits.keys();
  if (oldest !== undefined && visits.size > maxRememberedVisits) visits.delete(oldest);
  return result;
}
