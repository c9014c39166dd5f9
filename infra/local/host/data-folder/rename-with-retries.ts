import { renameSync } from "node:fs";
import { errorCodeOf } from "../../errors.ts";

/** Windows gives these while another program, such as an antivirus, has a file open. */
const busyCodes = new Set(["EACCES", "EBUSY", "EPERM"]);
const firstPauseMs = 10;

/** Renames a file or folder, with doubling pauses while it is in use. The pauses block the process. */
export function renameWithRetries(from: string, to: string, longestPauseMs = 10_000): void {
  for (let pauseMs = firstPauseMs; ; pauseMs *= 2) {
    try {
      renameSync(from, to);
      return;
    } catch (error) {
      if (!busyCodes.has(errorCodeOf(error) ?? "") || pauseMs > longestPauseMs) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pauseMs);
    }
  }
}
