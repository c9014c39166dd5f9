import { request as requestHttp, type IncomingMessage } from "node:http";
import { request as requestHttps } from "node:https";

type Post = {
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array;
  /** Also limits the reading of the response's body. */
  readonly timeoutMs: number;
};

/**
 * Posts to somebody else's server, and follows no redirect. The caller must read or destroy the response.
 *
 * `fetch` would share one HTTP/2 connection between requests, and keep it after a timeout. Once that connection stalls,
 * every retry fails with it.
 */
export function postOnNewConnection(url: string, { headers, body, timeoutMs }: Post): Promise<IncomingMessage> {
  const request = new URL(url).protocol === "https:" ? requestHttps : requestHttp;
  const options = {
    method: "POST",
    // Some firewalls refuse a request without a user agent.
    headers: { ...headers, connection: "close", "user-agent": "suy-ton" },
    signal: AbortSignal.timeout(timeoutMs),
  };
  return new Promise((resolve, reject) => {
    request(url, options, resolve)
      // After status 101, Node reports neither a response nor an error, and the timeout no longer applies.
      .on("upgrade", (response, socket) => {
        socket.destroy();
        resolve(response);
      })
      .on("error", reject)
      .end(body);
  });
}

/** Whether the status is 2xx. */
export function isSuccessful({ statusCode = 0 }: IncomingMessage): boolean {
  return statusCode >= 200 && statusCode < 300;
}
