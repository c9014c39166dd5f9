import type { SendDynamodbRequest } from "../../emulators/dynamodb/authorizer.ts";
import { databaseGlobalKey } from "../../emulators/dynamodb/in-process-client.ts";
import { isRecord } from "../../is-record.ts";
import type { VirtualClock } from "../clock.ts";
import type { CompiledBundle } from "./compile-bundle.ts";
import { getCurrentInstance, type Instance, runInInstance } from "./current-instance.ts";
import { createSandboxConsole } from "./sandbox-console.ts";
import { createSandboxProcess } from "./sandbox-process.ts";
import { createSandboxRequire } from "./sandbox-require.ts";

export type Handler = (event: unknown, context: unknown) => unknown;

export type LoadedFunction = {
  readonly handler: Handler;
  /** Closes idle connections, each of which would keep the whole instance in memory. */
  readonly closeIdleConnections: () => void;
};

/** What a function instance is started with. */
export type LoadOptions = Omit<Instance, "agents">;

/**
 * Creates the loader of a bundle's functions. They share one copy of its modules, because V8 optimises code much better
 * when it does not meet a copy of each class per function. Each has its own environment, log and permissions.
 */
export function createFunctionLoader(
  program: CompiledBundle,
  clock: VirtualClock,
): (options: LoadOptions) => LoadedFunction {
  let copy: { readonly exported: unknown; readonly names: Set<string> } | undefined;
  return (options) => {
    const { name } = options;
    const instance: Instance = { ...options, env: { ...options.env }, agents: [] };
    const handler = runInInstance(instance, () => {
      // An instance that replaces a discarded one must not inherit the state of its modules.
      if (!copy || copy.names.has(name)) copy = { exported: evaluateBundle(program, clock), names: new Set() };
      copy.names.add(name);
      return findHandler(name, copy.exported);
    });
    return {
      handler: (event, context) => runInInstance(instance, () => handler(event, context)),
      closeIdleConnections: () => {
        for (const agent of instance.agents) {
          agent.maxFreeSockets = 0;
          for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy();
        }
      },
    };
  };
}

/** Returns the bundle's exports. Its modules see the host's clock and the current instance. */
function evaluateBundle(program: CompiledBundle, clock: VirtualClock): unknown {
  const process = createSandboxProcess();
  const Date = virtualDate(clock.now);
  const console = createSandboxConsole();
  const globals = createSandboxGlobals({
    process,
    Date,
    console,
    Reflect: copyReflect(),
    [databaseGlobalKey]: callOwnDatabase,
  });
  const module = { exports: {} };
  program({
    process,
    Date,
    console,
    Reflect: globals["Reflect"],
    globalThis: globals,
    global: globals,
    require: createSandboxRequire(process),
    module,
    exports: module.exports,
    __filename: "/var/task/functions.js",
    __dirname: "/var/task",
  });
  return module.exports;
}

const callOwnDatabase: SendDynamodbRequest = (operation, input) => {
  const { name, database } = getCurrentInstance();
  if (!database) throw new Error(`${name} has no in-process database`);
  return database(operation, input);
};

function findHandler(name: string, exported: unknown): Handler {
  const load = isRecord(exported) ? exported[name] : undefined;
  const handler: unknown = typeof load === "function" ? Reflect.apply(load, undefined, []) : load;
  if (typeof handler !== "function") throw new Error(`${name} exports no handler`);
  return (event, context): unknown => Reflect.apply(handler, undefined, [event, context]);
}

/** Reads of the bundle's `globalThis` fall through to the real one, and writes do not. */
function createSandboxGlobals(members: Readonly<Record<PropertyKey, unknown>>): Readonly<Record<string, unknown>> {
  const own: Record<PropertyKey, unknown> = { ...members };
  const view: Readonly<Record<string, unknown>> = new Proxy(own, {
    get: (target, key): unknown => (Object.hasOwn(target, key) ? target[key] : Reflect.get(globalThis, key)),
    has: (target, key) => Object.hasOwn(target, key) || Reflect.has(globalThis, key),
  });
  own["globalThis"] = view;
  own["global"] = view;
  return view;
}

/** Libraries attach decorator helpers to `Reflect`. On the real one they would keep the bundle in memory. */
const copyReflect = (): object => Object.defineProperties({}, Object.getOwnPropertyDescriptors(Reflect));

/** Returns a `Date` constructor that takes the current time from `now`. */
function virtualDate(now: () => number): object {
  function VirtualDate(...args: readonly unknown[]): unknown {
    const target: unknown = new.target;
    if (typeof target !== "function") return new Date(now()).toString();
    // V8 constructs quickly only if the target is `Date` itself. Any other one is a subclass.
    return Reflect.construct(Date, args.length > 0 ? args : [now()], target === VirtualDate ? Date : target);
  }
  return Object.assign(VirtualDate, {
    prototype: Date.prototype,
    now,
    parse: Date.parse,
    UTC: Date.UTC,
  });
}
