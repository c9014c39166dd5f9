import { closeSync, fsyncSync, openSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { errorCodeOf } from "../../errors.ts";

/** Makes a folder and everything in it survive a power cut. */
export function flushTree(folder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isDirectory()) flushTree(join(folder, entry.name));
    else flushFile(join(folder, entry.name));
  }
  flushFolder(folder);
}

/** Flushes the names in a folder, which flushing its files does not. */
export function flushFolder(folder: string): void {
  // Windows cannot flush a folder, and some network file systems answer EINVAL.
  if (process.platform === "win32") return;
  try {
    flushFile(folder);
  } catch (error) {
    if (errorCodeOf(error) !== "EINVAL") throw error;
  }
}

export function flushFile(path: string): void {
  // Windows flushes only a file that is open for writing.
  const file = openSync(path, process.platform === "win32" ? "r+" : "r");
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}
