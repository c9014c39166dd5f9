import { InvalidFile } from "./invalid-file.ts";

export type TimeLimits = {
  /** Maximum CPU time of this file's own check. Only this limit is held against the file. */
  readonly cpuMs: number;
  /** Wall time of the first try. With `retryMs`, it must fit within the function's timeout. */
  readonly wallMs: number;
  /** Wall time of the second try, which continues where the first stopped. */
  readonly retryMs: number;
};

type InspectionTimer = {
  /** Throws the refusal `timed-out` if the file has cost more than `cpuMs`. */
  readonly checkCpu: () => void;
  /** Adds the estimated cost of work on another thread. */
  readonly addCpu: (estimatedMs: number) => void;
  /**
   * Awaits I/O without charging the file for what runs meanwhile. Throws the refusal `interrupted` if both tries have
   * run out of wall time.
   */
  readonly wait: <Value>(pending: Promise<Value>) => Promise<Value>;
};

function readThreadCpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/**
 * Starts timing one file's check. The embedded host runs all handlers on one thread, so the file is charged only for
 * the thread's CPU time between its waits.
 */
export function startInspectionTimer({ cpuMs, wallMs, retryMs }: TimeLimits): InspectionTimer {
  let cpuDeadline = readThreadCpuMs() + cpuMs;
  let wallDeadline = performance.now() + wallMs;
  let isRetry = false;

  const checkWallTime = (): void => {
    if (performance.now() <= wallDeadline) return;
    if (isRetry) throw new InvalidFile("interrupted");
    isRetry = true;
    wallDeadline = performance.now() + retryMs;
  };

  return {
    checkCpu: () => {
      if (readThreadCpuMs() >= cpuDeadline) throw new InvalidFile("timed-out");
    },
    addCpu: (estimatedMs) => {
      cpuDeadline -= estimatedMs;
    },
    wait: async (pending) => {
      const cpuBefore = readThreadCpuMs();
      const value = await pending.finally(() => {
        cpuDeadline += readThreadCpuMs() - cpuBefore;
      });
      checkWallTime();
      return value;
    },
  };
}
