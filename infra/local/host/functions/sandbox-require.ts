import { Agent, type AgentOptions } from "node:http";
import { createRequire, isBuiltin } from "node:module";
import { homedir } from "node:os";
import { Worker, type WorkerOptions } from "node:worker_threads";
import { isRecord } from "../../is-record.ts";
import { getCurrentInstance } from "./current-instance.ts";

const builtin: (id: string) => unknown = createRequire(import.meta.url);

/**
 * Creates a bundle's `require`, limited to Node built-ins. It hides the home folder, where the SDK would find the
 * user's AWS files, and blocks child processes, which would inherit the host's environment.
 */
export function createSandboxRequire(sandboxProcess: object) {
  const replaced: Readonly<Record<string, unknown>> = {
    process: sandboxProcess,
    http: overlay(builtin("node:http"), { Agent: TrackedAgent }),
    os: overlay(builtin("node:os"), { homedir: () => `${homedir()}/.none` }),
    child_process: forbidAll(builtin("node:child_process"), "child_process"),
    cluster: forbidAll(builtin("node:cluster"), "cluster"),
    worker_threads: overlay(builtin("node:worker_threads"), {
      Worker: WorkerWithEnv,
    }),
  };
  return (id: string): unknown => {
    const name = id.replace(/^node:/, "");
    if (Object.hasOwn(replaced, name)) return replaced[name];
    if (isBuiltin(id)) return builtin(id);
    throw new Error(`Cannot find module '${id}': only Node built-ins can be required from a bundle`);
  };
}

const overlay = (target: unknown, overrides: Readonly<Record<string, unknown>>): unknown =>
  isRecord(target) ? { ...target, ...overrides } : overrides;

const forbidAll = (target: unknown, name: string): unknown =>
  Object.fromEntries(
    Object.keys(isRecord(target) ? target : {}).map((key) => [
      key,
      () => {
        throw new Error(`a function has no ${name}.${key}: it may not start a process`);
      },
    ]),
  );

class TrackedAgent extends Agent {
  constructor(options?: AgentOptions) {
    super(options);
    getCurrentInstance().agents.push(this);
  }
}

class WorkerWithEnv extends Worker {
  constructor(file: string | URL, options: WorkerOptions = {}) {
    super(file, { env: getCurrentInstance().env, ...options });
  }
}
