import { chmodSync, copyFileSync, existsSync, mkdirSync, renameSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { errorCodeOf, StartFailure } from "../../errors.ts";
import { listDataEntries, restoreStagingName } from "../data-folder/data-entries.ts";
import { lockDataFolder } from "../data-folder/data-folder.ts";
import { flushFolder, flushTree } from "../data-folder/flush.ts";
import { renameWithRetries } from "../data-folder/rename-with-retries.ts";
import { assertOwnBackup } from "../data-folder/system-id.ts";
import { assertDataFolderWritable } from "../data-folder/writable-folder.ts";
import { copyListName, verifyBackup } from "./contents.ts";
import type { Loss } from "./describe-loss.ts";
import { lineageOf, writeLineage } from "./lineage.ts";
import { readLossNote, writeLossNote } from "./loss-note.ts";
import { listOpenVotes } from "./open-votes.ts";
import { restoreLaterDecisions } from "./restore-decisions.ts";
import { readRestoreSettings } from "./restore-settings.ts";
import { writeSendingState } from "./sending-state.ts";

/** The command-line argument that confirms replacing existing data. */
export const replaceArgument = "replace";

/** When the backup was made, and where the replaced data was moved, if there was any. */
type RestoreResult = Loss & {
  readonly madeAt: string;
  readonly previousDataPath: string | undefined;
};

/**
 * Restores a backup into the data folder. A damaged or newer backup changes nothing. Existing data is replaced only if
 * the caller confirms, and is moved aside. The restored data sends nothing until it is declared live.
 */
export async function restoreBackup(
  backupFolder: string,
  dataDir: string,
  confirmation: string | undefined,
  env: Readonly<Record<string, string | undefined>> = {},
): Promise<RestoreResult> {
  const settings = readRestoreSettings(env);
  const { files, madeAt, lineage } = await verifyBackup(backupFolder);
  assertOwnBackup(backupFolder, env);
  const path = resolve(dataDir);
  assertDataFolderWritable(path);

  const isUsed = existsSync(path) && listDataEntries(path).length > 0;
  if (isUsed && confirmation !== replaceArgument) {
    throw new StartFailure(
      `${dataDir} holds data: to replace it with the backup, add the argument "${replaceArgument}"; the existing data is moved aside`,
    );
  }

  // Throws while a host is using the folder.
  const folder = lockDataFolder(path);
  // Inside the data folder, because a mount point cannot be renamed and its parent is another disk.
  const stagingPath = join(path, restoreStagingName);
  // A staging folder that already exists was left by an interrupted restore.
  let isHalfReplaced = existsSync(stagingPath);
  try {
    stageBackup(backupFolder, files, stagingPath);
    const laterDecisions = await restoreLaterDecisions(path, stagingPath, settings, env);
    if (!settings.isNothingLost) writeLossNote(stagingPath, madeAt);
    const loss = { lostSince: readLossNote(stagingPath), openVotes: listOpenVotes(stagingPath), laterDecisions };
    writeSendingState(stagingPath, "held");
    writeLineage(stagingPath, lineageOf({ madeAt, lineage }));
    flushTree(stagingPath);

    if (statSync(path).uid === process.getuid?.()) chmodSync(path, 0o700);
    const previousName = `before-${formatTimestamp(new Date())}`;
    if (isUsed) mkdirSync(join(path, previousName), { mode: 0o700 });

    isHalfReplaced = true;
    moveData(path, join(path, previousName));
    moveData(stagingPath, path);
    isHalfReplaced = false;

    const previousDataPath = isUsed ? moveBeside(path, previousName) : undefined;
    return { madeAt, previousDataPath, ...loss };
  } finally {
    rmSync(stagingPath, { recursive: true, force: true });
    // The empty folder keeps a host from starting on mixed data.
    if (isHalfReplaced) mkdirSync(stagingPath);
    folder.release();
    flushFolder(path);
  }
}

function stageBackup(backupFolder: string, files: readonly { readonly path: string }[], stagingPath: string): void {
  rmSync(stagingPath, { recursive: true, force: true });
  // The host requires this folder, and a backup made before the first upload has no file in it.
  mkdirSync(join(stagingPath, "s3/objects"), { recursive: true, mode: 0o700 });

  for (const { path: file } of files.filter(({ path }) => path !== copyListName)) {
    mkdirSync(dirname(join(stagingPath, file)), { recursive: true, mode: 0o700 });
    copyFileSync(join(backupFolder, file), join(stagingPath, file));
  }
}

function moveData(from: string, to: string): void {
  for (const name of listDataEntries(from)) renameWithRetries(join(from, name), join(to, name));
}

/** The parent is another disk, cannot be written, or already has that name. */
const cannotMoveCodes = new Set(["EXDEV", "EACCES", "EPERM", "EROFS", "ENOTEMPTY"]);

/** Moves a subfolder beside its parent if it can. Returns where it is. */
function moveBeside(folder: string, name: string): string {
  try {
    renameSync(join(folder, name), `${folder}.${name}`);
    return `${folder}.${name}`;
  } catch (error) {
    if (!cannotMoveCodes.has(errorCodeOf(error) ?? "")) throw error;
    return join(folder, name);
  }
}

const formatTimestamp = (at: Date): string => at.toISOString().slice(0, 23).replaceAll(/[:T.]/gu, "-");
