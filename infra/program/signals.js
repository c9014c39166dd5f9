// JavaScript, because the launcher imports it on Node 20, which cannot run TypeScript.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";

/** @type {readonly NodeJS.Signals[]} */
const stopSignals = ["SIGINT", "SIGTERM", "SIGHUP"];
const parentPollMs = 100;

/** Windows has none, and needs none: it ends a child process together with its parent. */
export const hasProcessGroups = process.platform !== "win32";

/**
 * The exit code by which a shell reports that a signal ended a process.
 * @param {NodeJS.Signals} signal
 */
const exitCodeOf = (signal) => 128 + constants.signals[signal];

/** A stop signal cut a command's work short. */
export class Interrupted extends Error {
  /** @param {NodeJS.Signals} signal */
  constructor(signal) {
    super(`interrupted by ${signal}`);
    this.exitCode = exitCodeOf(signal);
  }
}

/** Turns a stop signal into `process.exit`, so that the `exit` listeners end child processes. */
export function exitOnSignal() {
  for (const signal of stopSignals) {
    process.on(signal, () => process.exit(exitCodeOf(signal)));
  }
}

/** Sends this process SIGTERM once its parent is gone. */
export function stopWhenOrphaned() {
  const parent = process.ppid;
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    process.kill(process.pid, "SIGTERM");
  }, parentPollMs).unref();
}

/**
 * Resolves once a child has exited. A stop signal kills the child, and rejects with `Interrupted` when it is gone.
 * @param {import("node:child_process").ChildProcess} child
 */
export async function waitOrKill(child) {
  /** @type {Interrupted | undefined} */
  let interruption;
  /** @param {NodeJS.Signals} signal */
  const kill = (signal) => {
    interruption ??= new Interrupted(signal);
    child.kill("SIGKILL");
  };

  for (const signal of stopSignals) process.on(signal, kill);
  try {
    await once(child, "exit");
  } finally {
    for (const signal of stopSignals) process.off(signal, kill);
  }
  if (interruption) throw interruption;
}

/**
 * Runs a program on this terminal, forwards stop signals to it and resolves to its exit code.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<number>}
 */
export async function runChild(program, args, env = process.env) {
  const child = spawn(program, args, { env, stdio: "inherit" });
  /** @param {NodeJS.Signals} signal */
  const forward = (signal) => {
    // On Windows the console has already told the child, and `kill` would end it without cleanup.
    if (process.platform !== "win32") child.kill(signal);
  };
  for (const signal of stopSignals) process.on(signal, forward);
  try {
    return await new Promise((resolve, reject) => {
      child.on("error", reject);
      child.on("exit", (code, signal) => {
        resolve(signal === null ? (code ?? 1) : exitCodeOf(signal));
      });
    });
  } finally {
    for (const signal of stopSignals) process.off(signal, forward);
  }
}
