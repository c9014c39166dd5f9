import { createHmac } from "node:crypto";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { WebhookSender } from "#functions/ports/webhooks.ts";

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
    const response = await fetch(url, {
      method: "POST",
      body,
      redirect: "manual",
      headers: {
        "content-type": "application/json",
        "webhook-id": id,
        "webhook-timestamp": seconds,
        "webhook-signature": `v1,${signature}`,
      },
      signal: AbortSignal.timeout(timeoutMs),
    });
    await response.body?.cancel();
    return response.ok ? undefined : `HTTP ${response.status}`;
  } catch (error) {
    reportHandledError(error, "Call webhook");
    const cause = error instanceof Error ? error.cause : undefined;
    const code: unknown = cause instanceof Error && Reflect.get(cause, "code");
    return typeof code === "string" ? code : "no answer";
  }
};
