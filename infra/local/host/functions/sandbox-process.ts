import { Writable } from "node:stream";
import { getCurrentInstance } from "./current-instance.ts";

/**
 * Creates the `process` that a function sees. It has only the current instance's variables, and cannot end the host or
 * listen to its events.
 */
export function createSandboxProcess(): object {
  const forbid = (methodName: string) => () => {
    const { name } = getCurrentInstance();
    throw new Error(`${name} called process.${methodName}, which would affect the whole host`);
  };
  const overrides: Record<PropertyKey, unknown> = {
    get env() {
      return getCurrentInstance().env;
    },
    argv: ["node", "functions.js"],
    execArgv: [],
    stdout: createLogStream("INFO"),
    stderr: createLogStream("ERROR"),
    exit: forbid("exit"),
    abort: forbid("abort"),
    kill: forbid("kill"),
    chdir: forbid("chdir"),
    emitWarning: () => undefined,
  };
  for (const method of ["on", "once", "addListener", "off", "removeListener"]) {
    overrides[method] = () => view;
  }
  const view: object = new Proxy(process, {
    get: (target, key): unknown => {
      if (Object.hasOwn(overrides, key)) return overrides[key];
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === "function" ? bindTo(value, target) : value;
    },
    set: (_target, key, value) => Reflect.set(overrides, key, value),
    deleteProperty: (_target, key) => Reflect.deleteProperty(overrides, key),
  });
  return view;
}

/** A real stream, because Powertools builds its own `Console` on `process.stdout`. */
const createLogStream = (level: string): Writable =>
  new Writable({
    decodeStrings: false,
    write: (chunk: string | Buffer, _encoding, done) => {
      const line = chunk.toString().trimEnd();
      // Powertools writes its warnings to stderr too.
      getCurrentInstance().print(line.startsWith('{"level":"WARN"') ? "WARN" : level, line);
      done();
    },
  });

/** Binds through a Proxy to preserve function properties such as `hrtime.bigint`. */
const bindTo = (value: object, target: object) =>
  new Proxy(value, {
    apply: (method, _receiver, args): unknown =>
      typeof method === "function" ? Reflect.apply(method, target, args) : undefined,
  });
