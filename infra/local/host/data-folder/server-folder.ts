import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { StartFailure } from "../../errors.ts";
import { readTextFile, writeFileAtomically } from "./state-files.ts";
import { isDemoFolder } from "./used-folder.ts";

const markerPath = (folder: string) => join(folder, "server.txt");

/** Whether a data folder has ever run in server mode. Backups and copies keep the marker. */
export const isServerFolder = (folder: string): boolean => existsSync(markerPath(folder));

export function markServerFolder(folder: string): void {
  if (!isServerFolder(folder)) writeFileAtomically(markerPath(folder), "This folder starts in server mode only.\n");
}

/** Outside server mode, any visitor could sign in as any person of this folder. */
export function assertNotServerFolder(folder: string): void {
  if (!isServerFolder(folder)) return;
  throw new StartFailure(
    `${folder} belongs to a server and starts in server mode only: set SMTP_URL, PUBLIC_URL and MAIL_FROM, or another DATA_DIR`,
  );
}

/** Refuses a data folder that must not hold real people's data. Changes nothing. */
export function assertFolderFitsServer(folder: string): void {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (!stats) return;
  if (!stats.isDirectory()) throw new StartFailure("DATA_DIR is not a folder: set it to one");
  const advice = "which server mode refuses: set DATA_DIR to a new folder";
  if (isDemoFolder(folder)) throw new StartFailure(`${folder} holds a demonstration, ${advice}`);
  if (Number(readTextFile(join(folder, "clock.txt")) ?? 0) !== 0)
    throw new StartFailure(`${folder} has a clock that was moved, ${advice}`);
  // Windows has access lists instead of these bits.
  if (process.platform !== "win32" && (stats.mode & 0o077) !== 0) {
    throw new StartFailure(`${folder} is open to other users of this machine, and holds the keys: run chmod 700 on it`);
  }
}
