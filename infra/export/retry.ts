import { setTimeout as sleep } from "node:timers/promises";
import { errorCodeOf, isDiskFullError } from "#infra/local/errors.ts";

export type Timer = { readonly nowMs: () => number; readonly sleep: (ms: number) => Promise<void> };

export const systemTimer: Timer = { nowMs: () => performance.now(), sleep };

export type Retry = <Result>(attempt: (isRepeat: boolean) => Promise<Result>, attempts?: number) => Promise<Result>;

const delaysMs = [200, 2000];
const longestDelayMs = 10_000;
const maxOutageMs = 5 * 60_000;

/** The codes of Node's sockets, its resolver and `fetch`. */
const networkCode = /^(?:ECONN\w+|E(?:HOST|NET)\w+|ETIMEDOUT|EPIPE|ENOTFOUND|EAI_AGAIN|EADDRNOTAVAIL|UND_ERR_\w+)$/u;

/** The AWS SDK and `AbortSignal.timeout` both name a timeout `TimeoutError`. `fetch` wraps the cause. */
const isNetworkError = (error: unknown): boolean =>
  error instanceof Error &&
  (error.name === "TimeoutError" || networkCode.test(errorCodeOf(error) ?? "") || isNetworkError(error.cause));

/** Tries for five minutes after the first network error, and `attempts` times after other errors. */
export const createRetry =
  (timer: Timer, onOutage: (line: string) => void): Retry =>
  async (attempt, attempts = 4) => {
    let outageStartMs: number | undefined;
    let otherFailures = 0;
    for (let failures = 0; ; failures += 1) {
      try {
        return await attempt(failures > 0);
      } catch (error) {
        if (isNetworkError(error)) {
          if (outageStartMs === undefined) onOutage("The connection was lost. Trying again for five minutes");
          outageStartMs ??= timer.nowMs();
          if (timer.nowMs() - outageStartMs >= maxOutageMs) throw error;
        } else {
          otherFailures += 1;
          if (otherFailures >= attempts || isDiskFullError(error)) throw error;
        }
        await timer.sleep(delaysMs[failures] ?? longestDelayMs);
      }
    }
  };
