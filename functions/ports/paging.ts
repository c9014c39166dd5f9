/** One page of results. `next` is the cursor of the following page, if there is one. */
export type Page<Item> = { readonly items: Item[]; readonly next?: string };

/** Whether a batch is the first or the last of its list. */
export type BatchPosition = { readonly isFirst: boolean; readonly isLast: boolean };
