import { setTimeout as sleep } from "node:timers/promises";
import { createSemaphore } from "../../host/functions/semaphore.ts";
import { type Connection, type DatabaseReply, openConnection } from "./connection.ts";
import type { DatabaseSupervisor } from "./database.ts";

/**
 * Sends one request to the database process. Only `idempotent` requests are retried once they may
 * have been received.
 */
export type ForwardRequest = (
  operation: string,
  body: string,
  idempotent: boolean,
) => Promise<DatabaseReply>;

/** A connection breaks before the process exit is noticed, so retries back off. */
const retryDelaysMs = [5, 20, 80, 320, 1_280];
const restartTimeoutMs = 10_000;

/** Creates a forwarder to the database process. Idempotent requests are retried across a crash. */
export const createForwarder = (
  database: DatabaseSupervisor,
): { forward: ForwardRequest; close: () => void } => {
  const pool = createConnectionPool();
  const forward: ForwardRequest = async (operation, body, idempotent) => {
    for (const wait of [...retryDelaysMs, undefined]) {
      const { port } = database.running() ?? (await withRestartTimeout(database.current()));
      try {
        return await pool.send(port, operation, body);
      } catch (error) {
        if (wait === undefined || !(idempotent || wasNeverSent(error))) throw error;
        await sleep(wait);
      }
    }
    throw new Error("The embedded database did not respond");
  };
  return { forward, close: pool.close };
};

/** Limits the requests in flight: after a crash, only their outcome is unknown. */
const maxConnections = 16;

function createConnectionPool() {
  const slots = createSemaphore(maxConnections);
  const busy = new Set<Connection>();
  let idle: Connection[] = [];
  return {
    send: async (port: number, operation: string, body: string): Promise<DatabaseReply> => {
      const release = await slots.acquire();
      idle = idle.filter(({ isOpenTo }) => isOpenTo(port));
      const connection = idle.pop() ?? openConnection(port);
      busy.add(connection);
      try {
        return await connection.send(operation, body);
      } finally {
        busy.delete(connection);
        idle.push(connection);
        release?.();
      }
    },
    close: () => {
      for (const connection of [...busy, ...idle]) connection.close();
    },
  };
}

const withRestartTimeout = async <T>(promise: Promise<T>): Promise<T> => {
  const abort = new AbortController();
  const timeout = sleep(restartTimeoutMs, undefined, { signal: abort.signal }).then(() => {
    throw new Error("Timed out waiting for the embedded database to restart");
  });
  // The timer is aborted if it loses the race; ignore that rejection.
  timeout.catch(() => undefined);
  return Promise.race([promise, timeout]).finally(() => {
    abort.abort();
  });
};

const wasNeverSent = (error: unknown) =>
  error instanceof Error && "code" in error && error.code === "ECONNREFUSED";
