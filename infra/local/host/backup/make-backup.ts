import { chmodSync, existsSync, mkdirSync, readdirSync, rmdirSync, rmSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { describeError, StartFailure } from "../../errors.ts";
import { assertFolderUsable } from "../data-folder/data-folder.ts";
import { tryLockFile } from "../data-folder/file-lock.ts";
import { isInside, resolveLinks } from "../data-folder/folder-paths.ts";
import { renameWithRetries } from "../data-folder/rename-with-retries.ts";
import { assertWritable } from "../data-folder/writable-folder.ts";
import { endpointVariables } from "../settings.ts";
import { isBackupWatched, readBackupOutcome, recordBackupOutcome } from "./backup-outcome.ts";
import { readInstallationKey } from "./carry-issued.ts";
import { backupLockName, listForeignFiles, writeBackupManifest } from "./contents.ts";
import { copyData } from "./copy-data.ts";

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
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  const folder = resolveLinks(destination);
  // A name that was mistyped at the terminal raises no alarm.
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new StartFailure(`${destination} is a file: name a folder`);
  if (!replaces && !isVacant(folder))
    throw new StartFailure(`${destination} is not empty: name a new folder, or add "replace" if it holds a backup`);
  const isWatched = replaces || isBackupWatched(dataDir);
  try {
    assertNoExternalData(env);
    if (isInside(resolveLinks(dataDir), folder))
      throw new StartFailure(`${destination} is inside ${dataDir}: name a folder outside it`);
    const count = await (replaces ? replaceBackup(dataDir, folder) : writeBackup(dataDir, folder));
    if (isWatched) await recordBackupOutcome(dataDir, replaces ? { folder: resolve(destination) } : {});
    return count;
  } catch (error) {
    if (isWatched) await recordBackupOutcome(dataDir, { failure: describeError(error) });
    throw error;
  }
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
async function replaceBackup(dataDir: string, folder: string): Promise<number> {
  const [next, replaced] = [`${folder}.next-backup`, `${folder}.replaced-backup`];
  // A run that was killed between its two renames left the earlier backup there.
  if (existsSync(replaced) && !existsSync(folder)) renameWithRetries(replaced, folder);
  if (existsSync(folder)) assertReplaceable(dataDir, folder);
  else assertNotVanished(dataDir, folder);
  removeFolder(replaced);
  const count = await writeBackup(dataDir, next, folder);
  try {
    if (existsSync(folder)) renameWithRetries(folder, replaced);
    renameWithRetries(next, folder);
  } catch (error) {
    if (existsSync(replaced)) renameWithRetries(replaced, folder);
    removeFolder(next);
    throw error;
  }
  removeFolder(replaced);
  return count;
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
  if (readInstallationKey(folder) !== readInstallationKey(dataDir))
    throw new StartFailure(`${folder} is a backup of another system than ${dataDir}: name another folder`);
}

async function writeBackup(dataDir: string, folder: string, previous?: string): Promise<number> {
  assertWritable(folder, "name another folder");
  const isNew = mkdirSync(folder, { recursive: true }) !== undefined;
  chmodSync(folder, 0o700);
  const lock = tryLockFile(join(folder, backupLockName));
  if (!lock) throw new StartFailure(`another backup is being written to ${folder}: let it end`);
  try {
    removeUnfinishedFiles(folder);
    await copyData(dataDir, folder, previous);
    return await writeBackupManifest(folder, new Date().toISOString());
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
