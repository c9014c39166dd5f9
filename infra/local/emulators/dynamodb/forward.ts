import { Agent, request } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import type { Database } from "./database.ts";

/** Passes one request on; `repeatable` when asking twice changes nothing. */
export type Forward = (
  operation: string,
  body: string,
  repeatable: boolean,
) => Promise<{ readonly status: number; readonly body: string }>;

/** The break of a connection is seen before the end of the process behind it: wait for that. */
const pauses = [5, 20, 80, 320, 1_280];
const patience = 10_000;

/** Passes requests on to the database; one that may be repeated outlives a crash in between. */
export const forwarding = (database: Database): { forward: Forward; close: () => void } => {
  // Few at once: they are the only ones of which nobody knows, after a crash, whether they were done.
  const agent = new Agent({ keepAlive: true, maxSockets: 16 });

  const forward: Forward = async (operation, body, repeatable) => {
    for (const wait of [...pauses, undefined]) {
      const { port } = database.living() ?? (await inTime(database.current()));
      try {
        return await ask(agent, port, operation, body);
      } catch (error) {
        if (wait === undefined || !(repeatable || neverSent(error))) throw error;
        await pause(wait);
      }
    }
    throw new Error("the database does not answer");
  };
  return {
    forward,
    close: () => {
      agent.destroy();
    },
  };
};

const inTime = async <T>(promise: Promise<T>): Promise<T> => {
  const bound = new AbortController();
  const late = pause(patience, undefined, { signal: bound.signal }).then(() => {
    throw new Error("the database does not come back");
  });
  // The loser of the race is aborted, and nobody waits for it.
  late.catch(() => undefined);
  return Promise.race([promise, late]).finally(() => {
    bound.abort();
  });
};

/** The database wants a signature to be there, and does not read it. */
const signed = {
  "content-type": "application/x-amz-json-1.0",
  "x-amz-date": "20260101T000000Z",
  authorization:
    "AWS4-HMAC-SHA256 Credential=LOCAL/20260101/local/dynamodb/aws4_request, SignedHeaders=host;x-amz-date, Signature=0",
};

const ask = (agent: Agent, port: number, operation: string, body: string) =>
  new Promise<Awaited<ReturnType<Forward>>>((resolve, reject) => {
    const headers = { ...signed, "x-amz-target": `DynamoDB_20120810.${operation}` };
    const asked = request(
      { agent, host: "127.0.0.1", port, method: "POST", headers },
      (response) => {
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
      },
    );
    asked.once("error", reject);
    asked.end(body);
  });

const neverSent = (error: unknown) =>
  error instanceof Error && "code" in error && error.code === "ECONNREFUSED";
