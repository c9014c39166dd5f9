import { Interrupted } from "../program/signals.js";

/**
 * Prints why a command could not be started, and sets the exit code.
 * @param {unknown} error
 */
export function reportFailure(error) {
  process.exitCode = error instanceof Interrupted ? error.exitCode : 1;
  process.stderr.write(`suy-ton: ${error instanceof Error ? error.message : String(error)}\n`);
}
