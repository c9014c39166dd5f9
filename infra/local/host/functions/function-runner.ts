import { randomUUID } from "node:crypto";
import type { FunctionSpec } from "#functions/manifest.ts";
import type { DynamodbEmulator } from "../../emulators/dynamodb/start-dynamodb.ts";
import type { VirtualClock } from "../clock.ts";
import type { LogFile } from "../monitoring/log-file.ts";
import type { Bundle } from "./bundler.ts";
import { compileBundle } from "./compile-bundle.ts";
import { maxConcurrentCalls } from "./concurrency.ts";
import { currentInvocation } from "./current-invocation.ts";
import { toFunctionError } from "./function-error.ts";
import { createInstancePool } from "./instance-pool.ts";
import type { Invocation, Invoke } from "./invocation.ts";
import { invokeHandler } from "./invoke-handler.ts";
import { createFunctionLoader, type LoadedFunction, type LoadOptions } from "./load-bundle.ts";
import { createSemaphore } from "./semaphore.ts";

/** The in-process Lambda emulator. */
export type FunctionRunner = {
  readonly invoke: Invoke;
  /** Resolves when no invocation is running. */
  readonly settled: () => Promise<void>;
};

/** Function code that runs outside the host's process. */
export type ExternalCode = {
  readonly load: (options: Omit<LoadOptions, "database"> & { readonly clock: VirtualClock }) => Promise<LoadedFunction>;
  readonly close: () => Promise<void>;
};

type FunctionRunnerDeps = {
  readonly functions: Readonly<Record<string, FunctionSpec>>;
  readonly bundle: Bundle | ExternalCode;
  readonly clock: VirtualClock;
  /** Set if the database emulator runs in this process. */
  readonly database?: DynamodbEmulator["clientFor"] | undefined;
  readonly envOf: (name: string) => Readonly<Record<string, string>>;
  readonly log: LogFile;
};

const defaultTimeoutSeconds = 10;

/**
 * Creates the Lambda emulator: functions load on first use, exchange JSON, time out, and return errors as results. One
 * instance serves concurrent calls. Functions run in this process, so one that never yields blocks all the others,
 * unlike on AWS.
 */
export function createFunctionRunner(deps: FunctionRunnerDeps): FunctionRunner {
  const { functions, bundle, clock, database, envOf, log } = deps;
  const print = (name: string) => (level: string, text: string) => {
    const requestId = currentInvocation.getStore()?.requestId;
    log.write({ at: new Date(clock.now()).toISOString(), name, requestId, level, text });
  };
  let loader: Promise<(options: LoadOptions) => LoadedFunction> | undefined;
  const pool = createInstancePool(async (name) => {
    const options = { name, env: envOf(name), print: print(name) };
    if ("load" in bundle) return bundle.load({ ...options, clock });
    loader ??= bundle.text().then((text) => createFunctionLoader(compileBundle(text, bundle.folder), clock));
    return (await loader)({
      ...options,
      database: database?.({ name, grants: functions[name]?.grants ?? {} }),
    });
  });
  const semaphores = new Map(
    Object.entries(functions).map(([name, spec]) => {
      const { concurrency, timeout = defaultTimeoutSeconds } = spec;
      // Only a limit that AWS has too may throttle. A backlog of workflow steps waits without failing.
      const waitLimits = concurrency === undefined ? {} : { maxWaitMs: timeout * 1000 };
      return [name, createSemaphore(maxConcurrentCalls(spec), waitLimits)];
    }),
  );
  const active = new Set<Promise<unknown>>();

  const invoke = async (name: string, payload: string): Promise<Invocation> => {
    const spec = functions[name];
    const release = await semaphores.get(name)?.acquire();
    if (!spec) return { outcome: "unknown" };
    if (!release) return { outcome: "throttled" };
    const { timeout = defaultTimeoutSeconds, memory = 512 } = spec;
    const call = { name, payload, requestId: randomUUID(), timeout, memory };
    try {
      const invocation = await pool
        .use(name, (handler) => invokeHandler(handler, call), isFatal)
        .catch((error: unknown): Invocation => ({
          outcome: "failed",
          error: toFunctionError(error),
        }));
      if (invocation.outcome === "failed") {
        print(name)("ERROR", JSON.stringify({ requestId: call.requestId, ...invocation.error }));
      }
      return invocation;
    } finally {
      release();
    }
  };

  return {
    invoke: (name, payload) => {
      const invocation = invoke(name, payload);
      active.add(invocation);
      return invocation.finally(() => active.delete(invocation));
    },
    settled: async () => {
      while (active.size > 0) await Promise.allSettled(active);
    },
  };
}

const fatalErrorTypes = new Set(["Sandbox.Timedout", "Runtime.UnhandledPromiseRejection"]);

/** Lambda discards an instance that timed out or crashed, because its state may be inconsistent. */
const isFatal = (invocation: Invocation): boolean =>
  invocation.outcome === "failed" && fatalErrorTypes.has(invocation.error.errorType);
