import type { Webhook, ChangeFeedEntry } from "#schemas/messaging/webhook.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Lagging } from "./paging.ts";

/** A chronological feed of the events of all nominations. */
export type ChangeFeed = {
  /** Returns the cursor from which the feed lists events after the given time. */
  readonly getCursorAt: (at: Instant) => string;
  /** Lists one batch of the events after a cursor, up to the time `until`. */
  readonly listAfter: (cursor: string, until: Instant) => Lagging<ChangeFeedEntry[]>;
};

/** Stores the webhook subscriptions through which external systems are notified of changes. */
export type WebhookStore = {
  readonly listActive: () => Promise<Webhook[]>;
  /** Saves a webhook with an optimistic lock on its version. Throws `StaleWrite` on a conflict. */
  readonly save: (webhook: Webhook) => Promise<void>;
};

/** Sends one signed webhook request. Returns the reason for a failure, or undefined on success. */
export type WebhookSender = (
  webhook: Pick<Webhook, "secret" | "url">,
  call: { readonly id: string; readonly at: Instant; readonly body: string },
) => Promise<string | undefined>;
