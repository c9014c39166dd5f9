import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { step } from "#functions/serving/step.ts";
import type { Webhook, ChangeFeedEntry } from "#schemas/messaging/webhook.ts";
import type { Instant } from "#schemas/primitives.ts";
import { ScheduledEvent, CallHooksOutput } from "#schemas/runtime/steps.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { buildWebhookPayload } from "./webhooks.rules.ts";

/**
 * Changes are ordered by when their write began, so recent ones are held back until the slowest writer must have
 * finished.
 */
const settleDelaySeconds = 300;

/**
 * No call begins after this time. The rest of the function's timeout covers the last call and saving the cursor, and the
 * next run delivers what is left.
 */
const runBudgetSeconds = 90;

const dependencies = [
  providers.callWebhook,
  providers.changes,
  providers.clock,
  providers.webhooks,
  providers.nominations,
  providers.operation,
];

type DeliveryDeps = DepsFrom<typeof dependencies>;

/**
 * Delivers pending nomination changes to every webhook, in order and at least once. A failed delivery is retried on the
 * next run and blocks later changes for that webhook. If saving the cursor fails after a delivery, the change is sent
 * again with the same id.
 */
export async function deliverWebhooks(deps: DeliveryDeps): Promise<CallHooksOutput> {
  const webhooks = await deps.webhooks.listActive();
  // A restored copy keeps its cursors, and delivers once it is declared live.
  if (webhooks.length === 0 || (await deps.operation.load()).isHeld) return { taken: 0, failing: 0 };
  const deadline = addSeconds(deps.clock.now(), runBudgetSeconds);
  const results = await mapInBatches(webhooks, (webhook) => deliverPending(deps, webhook, deadline));
  return {
    taken: results.reduce((sum, { taken }) => sum + taken, 0),
    failing: results.filter(({ failed }) => failed).length,
  };
}

type Delivery = {
  readonly delivered: readonly ChangeFeedEntry[];
  readonly failureReason?: string;
};

async function deliverPending(deps: DeliveryDeps, webhook: Webhook, deadline: Instant) {
  const until = addSeconds(deps.clock.now(), -settleDelaySeconds);
  let current = webhook;
  let taken = 0;

  while (deps.clock.now() < deadline) {
    const batch = await deps.changes.listAfter(current.told, until);
    if (batch.length === 0) break;

    const delivery = await deliverBatch(deps, current, batch, deadline);
    taken += delivery.delivered.length;

    const next = recordDelivery(current, delivery, deps.clock.now());
    // An administrator may have just removed the webhook.
    if (!(await tryWrite(deps.webhooks.save(next)))) break;
    if (delivery.failureReason !== undefined) return { taken, failed: true };
    current = { ...next, version: next.version + 1 };
  }
  return { taken, failed: false };
}

/** Delivers changes until one fails or the time is up. The first is always tried. */
async function deliverBatch(
  deps: DeliveryDeps,
  webhook: Webhook,
  batch: readonly ChangeFeedEntry[],
  deadline: Instant,
): Promise<Delivery> {
  const ids = [...new Set(batch.map(({ nominationId }) => nominationId))];
  const nominations = await deps.nominations.findMany(ids);

  const delivered: ChangeFeedEntry[] = [];
  for (const change of batch) {
    const nomination = nominations.find(({ id }) => id === change.nominationId);
    const failureReason =
      nomination &&
      (await deps.callWebhook(webhook, {
        id: `${change.nominationId}-${change.number}`,
        at: deps.clock.now(),
        body: JSON.stringify(buildWebhookPayload(change, nomination)),
      }));
    if (failureReason !== undefined) return { delivered, failureReason };

    delivered.push(change);
    if (deps.clock.now() >= deadline) break;
  }
  return { delivered };
}

function recordDelivery(
  { failing, ...webhook }: Webhook,
  { delivered, failureReason }: Delivery,
  at: Instant,
): Webhook {
  const cursor = delivered.at(-1)?.placeSK;
  return {
    ...webhook,
    ...(cursor !== undefined && { told: cursor, toldAt: at }),
    ...(failureReason !== undefined && { failing: { since: failing?.since ?? at, why: failureReason } }),
  };
}

export const handler = step({
  name: "call-hooks",
  input: ScheduledEvent,
  output: CallHooksOutput,
  run: inject(dependencies, deliverWebhooks),
});
