import type { DatabaseSync } from "node:sqlite";
import * as z from "zod";

const CreatedEvent = z.object({
  sequence: z.int(),
  bucket: z.string(),
  key: z.string(),
  version: z.string(),
  size: z.int(),
});
type CreatedEvent = z.infer<typeof CreatedEvent>;

/** Handles an object-created event. It is called at least once per object, and retried until it resolves. */
export type OnCreated = (bucket: string, key: string, versionId: string, size: number) => Promise<void>;

/** Runs a delivery later, as a malware scan does. Returns a function that cancels it. */
export type DelayEvent = (deliver: () => Promise<void>) => () => void;

type EventNotifier = { readonly wake: () => void; readonly stop: () => void };

const maxConcurrency = 4;
const maxRetryDelayMs = 60_000;

/**
 * Creates the notifier that delivers pending object-created events, including those from before a restart.
 * `retryDelayMs` is the first delay after a failure and doubles each time.
 */
export function createEventNotifier(
  database: DatabaseSync,
  onCreated: OnCreated,
  retryDelayMs: number,
  delayEvent?: DelayEvent,
): EventNotifier {
  const selectPending = database.prepare("SELECT * FROM announcements WHERE sequence > ? ORDER BY sequence");
  const deleteDelivered = database.prepare("DELETE FROM announcements WHERE sequence = ?");
  const waiting: { readonly event: CreatedEvent; readonly failures: number }[] = [];
  const timers = new Set<NodeJS.Timeout>();
  const cancels = new Set<() => void>();
  let lastSequence = 0;
  let running = 0;
  let stopped = false;

  const deliver = async (event: CreatedEvent, failures: number) => {
    const { bucket, key, version, size, sequence } = event;
    try {
      await onCreated(bucket, key, version, size);
      if (!stopped) deleteDelivered.run(sequence);
    } catch (error) {
      if (stopped) return;
      console.error(`delivering the created event of object version ${version} failed; retrying`, error);
      const timer = setTimeout(
        () => {
          timers.delete(timer);
          waiting.push({ event, failures: failures + 1 });
          drainQueue();
        },
        Math.min(retryDelayMs * 2 ** failures, maxRetryDelayMs),
      );
      timers.add(timer.unref());
    }
  };

  const drainQueue = () => {
    while (running < maxConcurrency && !stopped) {
      const next = waiting.shift();
      if (!next) return;
      running += 1;
      void deliver(next.event, next.failures).finally(() => {
        running -= 1;
        drainQueue();
      });
    }
  };

  const wake = () => {
    for (const row of selectPending.all(lastSequence)) {
      const event = CreatedEvent.parse(row);
      lastSequence = event.sequence;
      if (!delayEvent) {
        waiting.push({ event, failures: 0 });
        continue;
      }
      const cancel = delayEvent(() => {
        cancels.delete(cancel);
        return deliver(event, 0);
      });
      cancels.add(cancel);
    }
    drainQueue();
  };

  return {
    wake,
    stop: () => {
      stopped = true;
      timers.forEach(clearTimeout);
      for (const cancel of cancels) cancel();
    },
  };
}
