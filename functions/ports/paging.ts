/** One page of results. `next` is the cursor of the following page, if there is one. */
export type Page<Item> = { readonly items: Item[]; readonly next?: string };

/**
 * The result of a read from a secondary index. It includes what the caller has just written, but
 * may miss anyone else's latest writes, or show their rows as they were before. Use it for a page,
 * or for a job that picks up next time what it missed. Never decide a rule by it.
 *
 * These readers accept lag, because they only advise, or act as if a missed write came later:
 * - The warning of a unit with the same name, and the counts when a role ends or alliances merge.
 * - Forms that find a unit by name, or offer a meeting's nominees.
 * - The extension for unreached voters: an invitation of the last second counts as undelivered.
 * - Reminders, which may repeat an email or not know of a bounce.
 * - Forwarding a seat's work, which the new holder also finds on the home page.
 * - Adding an earlier award to drafts, which otherwise offer it.
 * - An erasure's search for copies of an address, and reindexing the registry.
 * - The sweep, email retries and checkpoints: a row stays listed until it is handled.
 * - The digest, which stores what it knew of its last minute, and webhooks, which read the change
 *   feed only up to five minutes ago.
 */
export type Lagging<Result> = Promise<Result>;

/** Whether a batch is the first or the last of its list. */
export type BatchPosition = { readonly isFirst: boolean; readonly isLast: boolean };
