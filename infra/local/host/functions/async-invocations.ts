import { randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import type { FunctionSpec } from "#functions/manifest.ts";
import { toSqsEvent } from "#infra/routing/routes.ts";
import { StartFailure } from "../../errors.ts";
import type { VirtualClock } from "../clock.ts";
import { writeFileAtomically } from "../data-folder/state-files.ts";
import type { Invocation, Invoke } from "./invocation.ts";

const PendingInvocation = z.object({ name: z.string(), payload: z.string(), order: z.number() });
type PendingInvocation = z.infer<typeof PendingInvocation>;

/** Runs Lambda's asynchronous (`Event`) invocations. */
export type AsyncInvoker = {
  /** Stores an invocation on disk, so that it survives a crash, and starts it. */
  readonly enqueue: (name: string, payload: string) => void;
  /** Starts the invocations that an earlier process left unfinished. */
  readonly resume: () => void;
  readonly stop: () => void;
};

/** Lambda's delays before the second and third attempts. */
const retryDelaysMs = [60_000, 120_000];

/** Creates the asynchronous invoker. Each invocation stays on disk until it succeeds or has failed three times. */
export function createAsyncInvoker(folder: string, clock: VirtualClock, invoke: Invoke): AsyncInvoker {
  mkdirSync(folder, { recursive: true });
  const cancels = new Set<() => void>();
  let stopped = false;
  let order = clock.now();

  const attempt = async (path: string, pending: PendingInvocation, retries: number): Promise<void> => {
    const invocation = await invoke(pending.name, pending.payload);
    if (stopped && invocation.outcome !== "answered") return;
    const delayMs = retryDelaysMs[retries];
    if (invocation.outcome === "answered" || delayMs === undefined) {
      rmSync(path, { force: true });
      if (invocation.outcome !== "answered") logFailure(pending.name, invocation);
      return;
    }
    const cancel = clock.at(clock.now() + delayMs, () => {
      cancels.delete(cancel);
      return attempt(path, pending, retries + 1);
    });
    cancels.add(cancel);
  };
  const start = (path: string, pending: PendingInvocation) => {
    attempt(path, pending, 0).catch((error: unknown) => {
      console.error(`invoking ${pending.name} failed; the event will be retried at the next start`, error);
    });
  };

  return {
    enqueue: (name, payload) => {
      const pending = { name, payload, order: order++ };
      const path = join(folder, `${randomUUID()}.json`);
      writeFileAtomically(path, JSON.stringify(pending));
      start(path, pending);
    },
    resume: () => {
      const unfinished = readdirSync(folder)
        .filter((file) => file.endsWith(".json"))
        .map((file) => ({ path: join(folder, file), ...readPending(join(folder, file)) }));
      for (const { path, ...pending } of unfinished.sort((a, b) => a.order - b.order)) {
        start(path, pending);
      }
    },
    stop: () => {
      stopped = true;
      for (const cancel of cancels) cancel();
    },
  };
}

function readPending(path: string): PendingInvocation {
  try {
    return PendingInvocation.parse(JSON.parse(readFileSync(path, "utf8")));
  } catch (error) {
    throw new StartFailure(`${path} is corrupt: it held a call to a function; delete it to go on`, {
      cause: error,
    });
  }
}

function logFailure(name: string, invocation: Invocation) {
  const reason = invocation.outcome === "failed" ? invocation.error.errorType : invocation.outcome;
  console.error(`${name} failed to process an event after three attempts: ${reason}`);
}

/** Creates the callbacks that deliver upload and bounce events to the functions subscribed in the manifest. */
export function createEventDispatchers(functions: Readonly<Record<string, FunctionSpec>>, invoke: Invoke) {
  const subscribersOf = (event: string) =>
    Object.entries(functions).flatMap(([name, { on }]) =>
      typeof on === "object" && "event" in on && on.event === event ? [name] : [],
    );

  // Rejects unless every function succeeds. The emulator then redelivers the event, even after a crash.
  const dispatcherFor = (event: string) => async (detail: object) => {
    for (const name of subscribersOf(event)) {
      const { outcome } = await invoke(name, JSON.stringify(toSqsEvent(detail)));
      if (outcome !== "answered") throw new Error(`${name} failed to process the event "${event}": ${outcome}`);
    }
  };
  return {
    fileReceived: dispatcherFor("file received"),
    mailBounced: dispatcherFor("mail bounced"),
  };
}
