import { Agent, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { DatabaseSupervisor } from "./database.ts";

/**
 * Sends one request to the database process. Only `idempotent` requests are retried once they may have been received.
 */
export type ForwardRequest = (
  operation: string,
  body: string,
  idempotent: boolean,
) => Promise<{ readonly status: number; readonly body: string }>;

/** A connection breaks before the process exit is noticed, so retries back off. */
const retryDelaysMs = [5, 20, 80, 320, 1_280];
const restartTimeoutMs = 10_000;

/** Creates a forwarder to the database process. Idempotent requests are retried across a crash. */
export function createForwarder(database: DatabaseSupervisor): { forward: ForwardRequest; close: () => void } {
  // Limit the requests in flight: after a crash, only their outcome is unknown.
  const agent = new Agent({ keepAlive: true, maxSockets: 16 });

  const forward: ForwardRequest = async (operation, body, idempotent) => {
    for (const wait of [...retryDelaysMs, undefined]) {
      const { port } = database.running() ?? (await withRestartTimeout(database.current()));
      try {
        return await sendRequest(agent, port, operation, body);
      } catch (error) {
        if (wait === undefined || !(idempotent || wasNeverSent(error))) throw error;
        await sleep(wait);
      }
    }
    throw new Error("The embedded database did not respond");
  };
  return {
    forward,
    close: () => {
      agent.destroy();
    },
  };
}

async function withRestartTimeout<T>(promise: Promise<T>): Promise<T> {
  const abort = new AbortController();
  const timeout = sleep(restartTimeoutMs, undefined, { signal: abort.signal }).then(() => {
    throw new Error("Timed out waiting for the embedded database to restart");
  });
  // The timer is aborted if it loses the race; ignore that rejection.
  timeout.catch(() => undefined);
  return Promise.race([promise, timeout]).finally(() => {
    abort.abort();
  });
}

/** The database requires a signature header but does not verify it. */
const dummySignatureHeaders = {
  "content-type": "application/x-amz-json-1.0",
  "x-amz-date": "20260101T000000Z",
  authorization:
    "AWS4-HMAC-SHA256 Credential=LOCAL/20260101/local/dynamodb/aws4_request, SignedHeaders=host;x-amz-date, Signature=0",
};

const sendRequest = (agent: Agent, port: number, operation: string, body: string) =>
  new Promise<Awaited<ReturnType<ForwardRequest>>>((resolve, reject) => {
    const headers = { ...dummySignatureHeaders, "x-amz-target": `DynamoDB_20120810.${operation}` };
    const outgoing = request({ agent, host: "127.0.0.1", port, method: "POST", headers }, (response) => {
      // Events take about a quarter less CPU per request than `text()` of node:stream/consumers.
      let received = "";
      response
        .setEncoding("utf8")
        .on("data", (chunk: string) => {
          received += chunk;
        })
        .once("error", reject)
        .once("end", () => {
          resolve({ status: response.statusCode ?? 500, body: received });
        });
    });
    outgoing.once("error", reject);
    outgoing.end(body);
  });

const wasNeverSent = (error: unknown) => error instanceof Error && "code" in error && error.code === "ECONNREFUSED";
