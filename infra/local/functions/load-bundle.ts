import type { Agent } from "node:http";
import type { VirtualClock } from "../clock.ts";
import { isRecord } from "../is-record.ts";
import type { AskDatabase } from "../emulators/dynamodb/gate.ts";
import { placeOfDatabase } from "../emulators/dynamodb/near-client.ts";
import type { Program } from "./compiled.ts";
import { ownConsole } from "./own-console.ts";
import { ownProcess } from "./own-process.ts";
import { ownRequire } from "./own-require.ts";

/** A Lambda's handler. */
export type Handler = (event: unknown, context: unknown) => unknown;

/** A function in memory. */
export type Loaded = {
  readonly handler: Handler;
  /** Closes the connections that nobody uses any more: each would keep the whole function in memory. */
  readonly hangUp: () => void;
};

/** What a function is loaded with. */
type Loading = {
  readonly name: string;
  /** The bundle that it is in. */
  readonly program: Program;
  readonly env: Readonly<Record<string, string>>;
  readonly clock: VirtualClock;
  /** The database, when it lives in this process. */
  readonly database: AskDatabase | undefined;
  /** Takes each line that the function prints. */
  readonly print: (level: string, text: string) => void;
};

/**
 * Loads a function into this process with surroundings of its own: settings, time, output and modules.
 * One process for all functions keeps the host small; a function that never yields stops everyone,
 * as it would stop only itself on AWS.
 */
export const loadBundle = ({ name, program, env, clock, database, print }: Loading): Loaded => {
  const output = (level: string) => ({
    write: (line: string) => {
      print(level, line.trimEnd());
      return true;
    },
  });
  const process = ownProcess({ name, env, stdout: output("INFO"), stderr: output("ERROR") });
  const Date = virtualDate(clock.now);
  const console = ownConsole(print);
  const agents: Agent[] = [];
  const require = ownRequire(process, env, agents);
  const globals = ownGlobals({
    process,
    Date,
    console,
    Reflect: ownReflect(),
    ...(database && { [placeOfDatabase]: database }),
  });
  const module = { exports: {} };
  program({
    process,
    Date,
    console,
    Reflect: globals["Reflect"],
    globalThis: globals,
    global: globals,
    require,
    module,
    exports: module.exports,
    __filename: `/var/task/${name}.js`,
    __dirname: "/var/task",
  });
  return {
    handler: handlerOf(name, module.exports),
    hangUp: () => {
      for (const agent of agents) {
        agent.maxFreeSockets = 0;
        for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy();
      }
    },
  };
};

const handlerOf = (name: string, exported: unknown): Handler => {
  const load = isRecord(exported) ? exported[name] : undefined;
  const handler: unknown = typeof load === "function" ? Reflect.apply(load, undefined, []) : load;
  if (typeof handler !== "function") throw new Error(`${name} exports no handler`);
  return (event, context): unknown => Reflect.apply(handler, undefined, [event, context]);
};

/**
 * A `globalThis` of a function's own: it reads through to the platform's, its own members come
 * first, and what the function adds stays with the function.
 */
const ownGlobals = (
  members: Readonly<Record<PropertyKey, unknown>>,
): Readonly<Record<string, unknown>> => {
  const own: Record<PropertyKey, unknown> = { ...members };
  const view: Readonly<Record<string, unknown>> = new Proxy(own, {
    get: (target, key): unknown =>
      Object.hasOwn(target, key) ? target[key] : Reflect.get(globalThis, key),
    has: (target, key) => Object.hasOwn(target, key) || Reflect.has(globalThis, key),
  });
  own["globalThis"] = view;
  own["global"] = view;
  return view;
};

/** Libraries put decorators into `Reflect`; in the platform's own they would keep their function in memory. */
const ownReflect = (): object =>
  Object.defineProperties({}, Object.getOwnPropertyDescriptors(Reflect));

/** A `Date` that tells the time of a clock and is otherwise the platform's own. */
const virtualDate = (now: () => number): DateConstructor =>
  new Proxy(Date, {
    apply: () => new Date(now()).toString(),
    construct: (target, given: readonly unknown[], made) => {
      const date: unknown = Reflect.construct(target, given.length > 0 ? given : [now()], made);
      return date instanceof Date ? date : new Date(now());
    },
    get: (target, key): unknown => (key === "now" ? now : Reflect.get(target, key)),
  });
