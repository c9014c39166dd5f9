/** One page of results. `next` is the cursor of the following page, if there is one. */
export type Page<Item> = { readonly items: Item[]; readonly next?: string };

/**
 * The result of a read from a secondary index. It includes what the caller has just written, but
 * may miss anyone else's latest writes, or show their rows as they were before. Use it for a page,
 * or for a job that picks up next time what it missed. Never decide a rule by it.
 */
export type Lagging<Result> = Promise<Result>;

/** Whether a batch is the first or the last of its list. */
export type BatchPosition = { readonly isFirst: boolean; readonly isLast: boolean };
