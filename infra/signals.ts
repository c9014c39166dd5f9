import { spawn } from "node:child_process";
import { constants } from "node:os";

const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const parentPollMs = 250;

/** The exit code by which a shell reports that a signal ended a process. */
const exitCodeOf = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/** Turns a stop signal into `process.exit`, so that the `exit` listeners end child processes. */
export const exitOnSignal = (): void => {
  for (const signal of stopSignals) {
    process.on(signal, () => process.exit(exitCodeOf(signal)));
  }
};

/** Sends this process SIGTERM once its parent is gone. */
export const stopWhenOrphaned = (): void => {
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    process.kill(process.pid, "SIGTERM");
  }, parentPollMs).unref();
};

/** Runs a program on this terminal, forwards stop signals to it and resolves to its exit code. */
export const runChild = async (
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = process.env,
): Promise<number> => {
  const child = spawn(program, args, { env, stdio: "inherit" });
  const forward = (signal: NodeJS.Signals) => child.kill(signal);
  for (const signal of stopSignals) process.on(signal, forward);
  try {
    return await new Promise<number>((resolve, reject) => {
      child.on("error", reject);
      child.on("exit", (code, signal) => {
        resolve(signal === null ? (code ?? 1) : exitCodeOf(signal));
      });
    });
  } finally {
    for (const signal of stopSignals) process.off(signal, forward);
  }
};
