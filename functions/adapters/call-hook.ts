import { createHmac } from "node:crypto";
import type { HookCaller } from "../ports/webhooks.ts";

/** Whoever takes longer than that is asked again later. */
const mostMilliseconds = 5_000;

/**
 * Posts a call, signed as https://www.standardwebhooks.com says. It is sent nowhere else than to the address that
 * was typed, and nothing of the answer is read.
 */
export const callHook: HookCaller = async ({ url, secret }, { id, at, body }) => {
  const seconds = String(Math.floor(Date.parse(at) / 1000));
  const key = Buffer.from(secret.slice("whsec_".length), "base64");
  const signature = createHmac("sha256", key).update(`${id}.${seconds}.${body}`).digest("base64");
  try {
    const answer = await fetch(url, {
      method: "POST",
      body,
      redirect: "manual",
      headers: {
        "content-type": "application/json",
        "webhook-id": id,
        "webhook-timestamp": seconds,
        "webhook-signature": `v1,${signature}`,
      },
      signal: AbortSignal.timeout(mostMilliseconds),
    });
    await answer.body?.cancel();
    return answer.ok ? undefined : `HTTP ${answer.status}`;
  } catch (error) {
    const cause = error instanceof Error ? error.cause : undefined;
    const code: unknown = cause instanceof Error && Reflect.get(cause, "code");
    return typeof code === "string" ? code : "no answer";
  }
};
