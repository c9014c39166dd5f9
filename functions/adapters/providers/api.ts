import { provide } from "#functions/platform/inject.ts";
import { dynamoChangeFeed } from "../dynamodb/dynamo-changes.ts";
import { dynamoWebhooks } from "../dynamodb/messaging/dynamo-webhooks.ts";
import { sendWebhook } from "../send-webhook.ts";
import { workTable } from "./table-and-keys.ts";

export const changes = provide("changes", () => dynamoChangeFeed(workTable()));

export const webhooks = provide("webhooks", () => dynamoWebhooks(workTable()));

export const callWebhook = provide("callWebhook", () => sendWebhook);
