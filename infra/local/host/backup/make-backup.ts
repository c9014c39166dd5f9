import { chmodSync, existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { describeError, StartFailure } from "../../errors.ts";
import { assertFolderUsable } from "../data-folder/data-folder.ts";
import { tryLockFile } from "../data-folder/file-lock.ts";
import { isInside, resolveLinks } from "../data-folder/folder-paths.ts";
import { renameWithRetries } from "../data-folder/rename-with-retries.ts";
import { assertOwnData, readSystemId } from "../data-folder/system-id.ts";
import { assertFolderComplete, wasFolderUsed } from "../data-folder/used-folder.ts";
import { assertWritable } from "../data-folder/writable-folder.ts";
import { readFolderMarker } from "../migrations/folder-marker.ts";
import { endpointVariables } from "../settings.ts";
import { isBackupWatched, readBackupOutcome, recordBackupOutcome } from "./backup-outcome.ts";
import { backupLockName, listForeignFiles, writeBackupManifest } from "./contents.ts";
import { copyData } from "./copy-data.ts";
import { extendLineage } from "./lineage.ts";
import { describeLostDocuments, keepLostDocuments, type LostDocument } from "./lost-documents.ts";
import { writeCopyList } from "./remote-copies.ts";

type WrittenBackup = { readonly fileCount: number; readonly lost: readonly LostDocument[] };

/**
 * Backs up the data folder into a new folder, or in place of its earlier backup. A failure leaves the destination as it
 * was. Returns the number of files.
 */
export async function makeBackup(
  dataDir: string,
  destination: string,
  env: Readonly<Record<string, string | undefined>>,
  { replaces = false }: { readonly replaces?: boolean } = {},
): Promise<number> {
  assertFolderUsable(dataDir);
  if (!existsSync(join(dataDir, "secret.txt")))
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR, or restore a backup if it is lost`);
  const folder = resolveLinks(destination);
  // A name that was mistyped at the terminal raises no alarm.
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new StartFailure(`${destination} is a file: name a folder`);
  if (!replaces && !isVacant(folder))
    throw new StartFailure(`${destination} is not empty: name a new folder, or add "replace" if it holds a backup`);
  const isWatched = replaces || isBackupWatched(dataDir);
  try {
    assertNoExternalData(env);
    assertOwnData(dataDir, env);
    if (isInside(resolveLinks(dataDir), folder))
      throw new StartFailure(`${destination} is inside ${dataDir}: name a folder outside it`);

    const { fileCount, lost } = await (replaces ? replaceBackup(dataDir, folder) : writeBackup(dataDir, folder));
    // A loss is no failure, because the nightly copy must still leave.
    const loss = describeLostDocuments(lost, dataDir, destination);
    if (loss !== undefined) console.error(`suy-ton: ${loss}.`);
    if (isWatched) await recordBackupOutcome(dataDir, replaces ? buildOutcome(dataDir, destination, lost) : {});
    return fileCount;
  } catch (error) {
    if (isWatched) await recordBackupOutcome(dataDir, { failure: describeError(error) });
    throw error;
  }
}

/** A document that no backup has raises the alarm only once, because an endless alarm would hide a failed backup. */
function buildOutcome(dataDir: string, destination: string, lost: readonly LostDocument[]) {
  const reported = new Set(readBackupOutcome(dataDir)?.unkept);
  const alarming = lost.filter(({ sha256, isKept }) => isKept || !reported.has(sha256));
  const unkept = lost.filter(({ isKept }) => !isKept).map(({ sha256 }) => sha256);
  return {
    folder: resolve(destination),
    loss: describeLostDocuments(alarming, dataDir, destination),
    ...(unkept.length > 0 && { unkept }),
  };
}

function assertNoExternalData(env: Readonly<Record<string, string | undefined>>): void {
  const externalEndpoints = Object.values(endpointVariables).filter((name) => (env[name] ?? "") !== "");
  if (externalEndpoints.length === 0) return;
  throw new StartFailure(
    `${externalEndpoints.join(", ")} is set, so part of the data is not here: back that service up by its own means`,
  );
}

/** Whether a folder is missing, empty, or holds only an unfinished backup. */
const isVacant = (folder: string): boolean =>
  !existsSync(folder) || readdirSync(folder).length === 0 || existsSync(join(folder, backupLockName));

/** Builds the new backup beside the earlier one, so that a complete backup exists at every moment. */
async function replaceBackup(dataDir: string, folder: string): Promise<WrittenBackup> {
  // Half a data folder must not replace a whole backup.
  assertFolderComplete(dataDir, {}, { hasSigningKeys: (readFolderMarker(dataDir)?.format ?? 1) > 1 });

  const [next, replaced] = [`${folder}.next-backup`, `${folder}.replaced-backup`];
  // A run that was killed between its two renames left the earlier backup there.
  if (existsSync(replaced) && !existsSync(folder)) renameWithRetries(replaced, folder);
  if (existsSync(folder)) assertReplaceable(dataDir, folder);
  else assertNotVanished(dataDir, folder);
  removeFolder(replaced);
  const written = await writeBackup(dataDir, next, folder);
  try {
    if (existsSync(folder)) renameWithRetries(folder, replaced);
    renameWithRetries(next, folder);
  } catch (error) {
    if (existsSync(replaced)) renameWithRetries(replaced, folder);
    removeFolder(next);
    throw error;
  }
  removeFolder(replaced);
  return written;
}

function removeFolder(folder: string): void {
  rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
}

/** An unplugged disk leaves its mount point, in which the backup would land on the server's own disk. */
function assertNotVanished(dataDir: string, folder: string): void {
  const last = readBackupOutcome(dataDir)?.folder;
  if (last === undefined || resolveLinks(last) !== folder) return;
  throw new StartFailure(
    `${folder} held the last backup, and is gone: connect its disk. To start again there, as on a new disk, run the backup once without "replace"`,
  );
}

function assertReplaceable(dataDir: string, folder: string): void {
  if (dirname(folder) === folder || statSync(folder).dev !== statSync(dirname(folder)).dev)
    throw new StartFailure(`${folder} is the top of a disk: name a folder in it, such as ${join(folder, "backup")}`);
  if (isVacant(folder)) return;
  const [foreign] = listForeignFiles(folder);
  if (foreign !== undefined)
    throw new StartFailure(`${folder} holds ${foreign}, which is no part of a backup: move it, or name another folder`);
  // A server that lost its data and began again must not replace the backup that could restore it.
  if (readSystemId(folder) !== readSystemId(dataDir))
    throw new StartFailure(`${folder} is a backup of another system than ${dataDir}: name another folder`);
  if (wasFolderUsed(folder) && !wasFolderUsed(dataDir))
    throw new StartFailure(`${dataDir} has lost a part of its data: restore ${folder}, or name another folder`);
}

async function writeBackup(dataDir: string, folder: string, previous?: string): Promise<WrittenBackup> {
  assertWritable(folder, "name another folder");
  const isNew = mkdirSync(folder, { recursive: true }) !== undefined;
  chmodSync(folder, 0o700);
  const lock = tryLockFile(join(folder, backupLockName));
  if (!lock) throw new StartFailure(`another backup is being written to ${folder}: let it end`);
  try {
    removeUnfinishedFiles(folder);
    // Taken before the snapshot, because a restore tells people that all work until then is safe.
    const madeAt = new Date().toISOString();
    await copyData(dataDir, folder, previous);
    const lost = keepLostDocuments(dataDir, folder, previous);
    writeCopyList(dataDir, folder, madeAt);
    const lineage = extendLineage(dataDir, madeAt);
    return { fileCount: await writeBackupManifest(folder, madeAt, lineage), lost };
  } catch (error) {
    removeUnfinishedFiles(folder);
    throw error;
  } finally {
    lock.close();
    rmSync(join(folder, backupLockName));
    if ((isNew || previous !== undefined) && isVacant(folder)) rmdirSync(folder);
  }
}

function removeUnfinishedFiles(folder: string): void {
  for (const name of readdirSync(folder))
    if (!name.startsWith(backupLockName)) rmSync(join(folder, name), { recursive: true });
}
