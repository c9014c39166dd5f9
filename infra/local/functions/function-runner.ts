import { randomUUID } from "node:crypto";
import type { FunctionSpec } from "../../../functions/manifest.ts";
import type { VirtualClock } from "../clock.ts";
import type { Dynamodb } from "../emulators/dynamodb/start-dynamodb.ts";
import type { LogFile } from "../log-file.ts";
import type { Bundle } from "./bundler.ts";
import { compiled, type Program } from "./compiled.ts";
import { errorOf } from "./error-of.ts";
import { instances } from "./instances.ts";
import type { Invocation, Invoke } from "./invocation.ts";
import { loadBundle } from "./load-bundle.ts";
import { runOnce } from "./run-once.ts";
import { running } from "./running.ts";
import { turns } from "./turns.ts";

/** The embedded Lambda. */
export type FunctionRunner = {
  readonly invoke: Invoke;
  readonly loaded: () => readonly string[];
  /** Resolves when nothing runs. */
  readonly settled: () => Promise<void>;
};

/** What the runner needs to run functions. */
type RunnerParts = {
  readonly functions: Readonly<Record<string, FunctionSpec>>;
  readonly bundle: Bundle;
  readonly clock: VirtualClock;
  /** The database, when it lives in this process. */
  readonly database?: Dynamodb["as"] | undefined;
  readonly envOf: (name: string) => Readonly<Record<string, string>>;
  readonly log: LogFile;
  /** Idle functions kept in memory. */
  readonly keep: number;
};

const secondsToRun = 10;

/**
 * Runs functions in this process as Lambda would: loaded at the first call, JSON in and out, with a
 * timeout, an error as an answer. One instance of a function serves calls that overlap.
 * Not in workers: those take more memory than the whole host may. So a function that never yields stops
 * everyone here, and only itself on AWS.
 */
export const functionRunner = (parts: RunnerParts): FunctionRunner => {
  const { functions, bundle, clock, database, envOf, log, keep } = parts;
  const print = (name: string) => (level: string, text: string) => {
    const requestId = running.getStore()?.requestId;
    log.write({ at: new Date(clock.now()).toISOString(), name, requestId, level, text });
  };
  let program: Promise<Program> | undefined;
  const compile = async () => compiled(await bundle.text(), bundle.folder);
  const kept = instances(keep, async (name) => {
    program ??= compile();
    return loadBundle({
      name,
      program: await program,
      env: envOf(name),
      clock,
      print: print(name),
      database: database?.({ name, grants: functions[name]?.grants ?? {} }),
    });
  });
  const lines = new Map(
    Object.entries(functions).map(([name, { concurrency = Infinity, timeout = secondsToRun }]) => [
      name,
      turns(concurrency, timeout * 1000),
    ]),
  );
  const active = new Set<Promise<unknown>>();

  const invoke = async (name: string, payload: string): Promise<Invocation> => {
    const spec = functions[name];
    const done = await lines.get(name)?.take();
    if (!spec) return { outcome: "unknown" };
    if (!done) return { outcome: "throttled" };
    const { timeout = secondsToRun, memory = 512 } = spec;
    const call = { name, payload, requestId: randomUUID(), timeout, memory };
    try {
      const invocation = await kept
        .use(name, (handler) => runOnce(handler, call), isSpent)
        .catch((error: unknown): Invocation => ({ outcome: "failed", error: errorOf(error) }));
      if (invocation.outcome === "failed") {
        print(name)("ERROR", JSON.stringify({ requestId: call.requestId, ...invocation.error }));
      }
      return invocation;
    } finally {
      done();
    }
  };

  return {
    invoke: (name, payload) => {
      const invocation = invoke(name, payload);
      active.add(invocation);
      return invocation.finally(() => active.delete(invocation));
    },
    loaded: kept.loaded,
    settled: async () => {
      while (active.size > 0) await Promise.allSettled(active);
    },
  };
};

const fatal = new Set(["Sandbox.Timedout", "Runtime.UnhandledPromiseRejection"]);

/** Lambda ends the copy that timed out or fell; what it left half done must not be reused. */
const isSpent = (invocation: Invocation): boolean =>
  invocation.outcome === "failed" && fatal.has(invocation.error.errorType);
