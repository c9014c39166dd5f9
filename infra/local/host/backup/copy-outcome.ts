import { statSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { describeError } from "../../errors.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";

const CopyOutcome = z.object({
  at: z.iso.datetime(),
  failure: z.string().optional(),
  /** The last good copy's destination, if that is on another disk of this machine. */
  mountedFolder: z.string().optional(),
});
type CopyOutcome = z.infer<typeof CopyOutcome>;

/** Apart from the backup's outcome, so that a good backup cannot clear a failed copy. */
const outcomePath = (dataDir: string) => join(dataDir, "copy-outcome.json");

/** Returns how the last copy ended, or undefined if `copy` has never run. */
export function readCopyOutcome(dataDir: string): CopyOutcome | undefined {
  try {
    const text = readTextFile(outcomePath(dataDir));
    return text === undefined ? undefined : CopyOutcome.parse(JSON.parse(text));
  } catch {
    return { at: new Date(0).toISOString(), failure: `${outcomePath(dataDir)} cannot be read` };
  }
}

/** Only prints its own error, such as a full disk, which must not hide how the copy ended. */
export function recordCopyOutcome(dataDir: string, outcome: Omit<CopyOutcome, "at">): void {
  try {
    runAsOwner(dataDir, () => {
      writeFileAtomically(outcomePath(dataDir), JSON.stringify({ at: new Date().toISOString(), ...outcome }));
    });
  } catch (error) {
    console.error(`suy-ton: the copy's outcome was not recorded: ${describeError(error)}`);
  }
}

/** The copy runs as root for its SSH key. The server could not read root's file, and root would follow its links. */
function runAsOwner(folder: string, write: () => void): void {
  const { uid, gid } = statSync(folder);
  if (process.geteuid?.() !== 0 || uid === 0) {
    write();
    return;
  }

  const ownGroup = process.getegid?.() ?? 0;
  process.setegid?.(gid);
  process.seteuid?.(uid);
  try {
    write();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(ownGroup);
  }
}
