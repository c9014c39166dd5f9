import { join } from "node:path";
import { toLocalDate } from "#schemas/values/dates.ts";
import { StartFailure } from "../../errors.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";
import { readSystemId } from "../data-folder/system-id.ts";
import { copyListName } from "./contents.ts";
import { listOpenVotes } from "./open-votes.ts";
import { readSendingState } from "./sending-state.ts";

const weeklyCopies = 5;
const weekMs = 7 * 86_400_000;
const firstMonday = "1970-01-05";

/** Writes into a backup the folders on the other machine that it may overwrite, one on each line. */
export function writeCopyList(dataDir: string, backupFolder: string, madeAt: string): void {
  const lines = listCopyFolders(dataDir, backupFolder, madeAt).map((folder) => `${folder}\n`);
  writeFileAtomically(join(backupFolder, copyListName), lines.join(""));
}

/** Root acts on this list and the server's user writes it, so it may name only the system's own folders. */
export function readCopyList(backupFolder: string, systemId: string): string[] {
  const folders = readTextFile(join(backupFolder, copyListName))?.split("\n").filter(Boolean);
  const ownFolder = new RegExp(`^${systemId}/(?:latest|week-[1-${weeklyCopies}])$`, "u");
  if (folders?.every((folder) => ownFolder.test(folder))) return folders;
  throw new StartFailure(`${backupFolder} has no ${copyListName} for system ${systemId}: make a new backup`);
}

/** `latest` comes first, because the weekly copy is hard-linked to it. */
function listCopyFolders(dataDir: string, backupFolder: string, madeAt: string): string[] {
  const id = readSystemId(backupFolder);
  // A trial restore has the real system's id, but older data.
  if (id === undefined || readSendingState(dataDir) === "held") return [];

  // Beside any later copy, that of an open vote reveals the ballots that were cast between the two.
  if (listOpenVotes(backupFolder).length > 0) return [`${id}/latest`];

  const week = Math.floor((Date.parse(toLocalDate(madeAt)) - Date.parse(firstMonday)) / weekMs);
  return [`${id}/latest`, `${id}/week-${(week % weeklyCopies) + 1}`];
}
