import { provide } from "../../platform/inject.ts";
import { dynamoChangeFeed } from "../dynamodb/dynamo-changes.ts";
import { dynamoWebhooks } from "../dynamodb/messaging/dynamo-hooks.ts";
import { sendWebhook } from "../send-webhook.ts";
import { workTable } from "./table-and-keys.ts";

/** Provides the change feed of nomination events. */
export const changes = provide("changes", () => dynamoChangeFeed(workTable()));

/** Provides the webhook subscription store. */
export const hooks = provide("hooks", () => dynamoWebhooks(workTable()));

/** Provides the function that sends a signed webhook request. */
export const callHook = provide("callHook", () => sendWebhook);
