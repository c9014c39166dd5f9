import { provide } from "#functions/platform/inject.ts";
import { dynamoApiKeys } from "../dynamodb/dynamo-api-keys.ts";
import { dynamoChangeFeed } from "../dynamodb/dynamo-changes.ts";
import { dynamoWebhooks } from "../dynamodb/messaging/dynamo-webhooks.ts";
import { sendWebhook } from "../send-webhook.ts";
import { systemClock } from "../system.ts";
import { operation } from "./mail.ts";
import { accessSigning, workTable } from "./table-and-keys.ts";

export const apiKeys = provide("apiKeys", () =>
  dynamoApiKeys(workTable(), systemClock, operation.get(), accessSigning),
);

export const changes = provide("changes", () => dynamoChangeFeed(workTable()));

export const webhooks = provide("webhooks", () => dynamoWebhooks(workTable()));

export const callWebhook = provide("callWebhook", () => sendWebhook);
