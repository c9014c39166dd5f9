import { createHmac } from "node:crypto";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { WebhookSender } from "#functions/ports/webhooks.ts";
import { isSuccessful, postOnNewConnection } from "./post-on-new-connection.ts";

/** A request that takes longer counts as failed and is retried later. */
const timeoutMs = 5_000;

/**
 * Posts a webhook request, signed as specified at https://www.standardwebhooks.com. Does not follow redirects or read
 * the response body. Returns the reason for a failure, or undefined.
 */
export const sendWebhook: WebhookSender = async ({ url, secret }, { id, at, body }) => {
  const seconds = String(Math.floor(Date.parse(at) / 1000));
  const key = Buffer.from(secret.slice("whsec_".length), "base64");
  const signature = createHmac("sha256", key).update(`${id}.${seconds}.${body}`).digest("base64");
  try {
    const response = await postOnNewConnection(url, {
      body,
      headers: {
        "content-type": "application/json",
        "webhook-id": id,
        "webhook-timestamp": seconds,
        "webhook-signature": `v1,${signature}`,
      },
      timeoutMs,
    });
    response.destroy();
    return isSuccessful(response) ? undefined : `HTTP ${response.statusCode}`;
  } catch (error) {
    reportHandledError(error, "Call webhook");
    const code: unknown = error instanceof Error && error.name !== "AbortError" && Reflect.get(error, "code");
    return typeof code === "string" ? code : "no answer";
  }
};
