import { spawn } from "node:child_process";

/** Spins while its parent lives, so that it also ends after a `kill -9` of the bench. */
const program = `const parent = Number(process.argv[1]);
for (let sum = 0; process.ppid === parent; ) for (let n = 0; n < 1e6; n++) sum ^= n;`;

/** Starts processes that each keep one core busy. Disposing ends them. */
export const startBusyProcesses = (count: number): Disposable => {
  const children = Array.from({ length: count }, () =>
    spawn(process.execPath, ["-e", program, String(process.pid)], { stdio: "ignore" }),
  );
  return {
    [Symbol.dispose]: () => {
      for (const child of children) child.kill("SIGKILL");
    },
  };
};
