import { setTimeout as pause } from "node:timers/promises";
import { percentile } from "./support/percentile.ts";

/** The requests of a burst start evenly within this time. */
const burstMs = 3_000;
const maxRetryMs = 300_000;

type BurstRequest = { readonly url: string; readonly form?: URLSearchParams };

type BurstOptions = {
  /** Called with the number of requests that have succeeded. */
  readonly onProgress?: (done: number) => void;
  /** Whether a lost connection is expected, and the request is sent again. */
  readonly expectsRestart?: boolean;
};

export type BurstResult = {
  readonly perSecond: number;
  /** From a request's first attempt to its success. */
  readonly p95Ms: number;
  /** Requests that got a 503 before they succeeded. */
  readonly refused: number;
  /** Requests that got another 5xx before they succeeded. */
  readonly failed: number;
};

/** Sends the requests as independent users would. Each tries again after a 503's `Retry-After`. */
export const sendBurst = async (
  requests: readonly BurstRequest[],
  { onProgress, expectsRestart = false }: BurstOptions = {},
): Promise<BurstResult> => {
  const begun = performance.now();
  const latencies: number[] = [];
  const refused = new Set<number>();
  const failed = new Set<number>();
  let isOver = false;

  const send = async ({ url, form }: BurstRequest, index: number) => {
    await pause((index * burstMs) / requests.length);
    const sentAt = performance.now();
    for (let attempt = 1; performance.now() - sentAt < maxRetryMs; attempt += 1) {
      if (isOver) return;
      const response = await fetchStatus(url, form).catch((error: unknown) => {
        if (!expectsRestart) throw error;
      });
      const { status, retryAfter = "1" } = response ?? {};
      // 409: an earlier attempt was cast, but its response was lost.
      if (status === 200 || status === 303 || (status === 409 && attempt > 1)) {
        latencies.push(performance.now() - sentAt);
        onProgress?.(latencies.length);
        return;
      }
      if (status === 503) refused.add(index);
      else if (status !== undefined && status >= 500) failed.add(index);
      else if (status !== undefined) throw new Error(`Request ${index} of the burst got ${status}`);
      await pause(Number(retryAfter) * 1000);
    }
    throw new Error(`Request ${index} of the burst did not succeed in five minutes`);
  };

  await Promise.all(requests.map(send)).finally(() => {
    isOver = true;
  });
  return {
    perSecond: requests.length / ((performance.now() - begun) / 1000),
    p95Ms: percentile(latencies, 0.95),
    refused: refused.size,
    failed: failed.size,
  };
};

const fetchStatus = async (url: string, form: URLSearchParams | undefined) => {
  const response = await fetch(url, {
    redirect: "manual",
    ...(form && { method: "POST", body: form }),
  });
  await response.arrayBuffer();
  return { status: response.status, retryAfter: response.headers.get("retry-after") ?? undefined };
};
