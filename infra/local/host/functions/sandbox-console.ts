import { format } from "node:util";
import { getCurrentInstance } from "./current-instance.ts";

const levels = {
  log: "INFO",
  info: "INFO",
  debug: "DEBUG",
  trace: "TRACE",
  warn: "WARN",
  error: "ERROR",
} as const;

/** Creates a `console` that logs each line for the current instance, with its Lambda log level. */
export function createSandboxConsole(): Console {
  const sandboxed = { ...console };
  for (const method of ["log", "info", "debug", "trace", "warn", "error"] as const) {
    sandboxed[method] = (...args: readonly unknown[]) => {
      getCurrentInstance().print(levels[method], format(...args));
    };
  }
  return sandboxed;
}
