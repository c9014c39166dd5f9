import type { WebhookStore } from "#functions/ports/webhooks.ts";
import { Webhook } from "#schemas/messaging/webhook.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** Creates the DynamoDB webhook store. Ended webhooks stay in the table but are not listed. */
export const dynamoWebhooks = (table: WorkTable): WebhookStore => ({
  listActive: async () => {
    const webhooks = await table.queryAll(Webhook, { partition: keys.webhook("").PK });
    return webhooks.filter(({ ended }) => !ended);
  },
  save: (webhook) =>
    table.write([
      {
        put: { ...keys.webhook(webhook.id), ...webhook, version: webhook.version + 1 },
        when: webhook.version === 0 ? "absent" : { version: webhook.version },
      },
    ]),
});
