import { copyFileSync, existsSync, linkSync, mkdirSync, statfsSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { purgeDeletedRows } from "../../emulators/dynamodb/purge-deleted-rows.ts";
import { errorCodeOf, StartFailure } from "../../errors.ts";
import { listDataEntries } from "../data-folder/data-entries.ts";
import { hashFile, listFilesRecursively } from "./contents.ts";
import { lineageName } from "./lineage.ts";

/** The live SQLite databases. Executions, records and the object index must be copied from the same instant. */
const databases = ["states/states.sqlite", "dynamodb/tables.sqlite", "s3/index.sqlite"];

/** Files that are not copied as they are: logs, scratch and temporary files, process state and the databases. */
const excludedPaths = /^(?:logs|s3\/staging|verify-scratch)\/|^host\.|\/host\.pid$|\.sqlite(?:-[\w-]+)?$|\.draft$/u;

/** Each file in this folder is named by its SHA-256. */
const objectsPrefix = "s3/objects/";

/** Left free on the data's own disk. It is twice the space at which a server refuses forms. */
const reserveBytes = 200e6;

/**
 * Copies the data (tables, objects, keys, executions and emails) into an empty folder as a consistent snapshot, even
 * while the host runs. Objects that the `previous` backup holds take no new space.
 */
export async function copyData(dataDir: string, destination: string, previous?: string): Promise<void> {
  const files = listDataFiles(dataDir);
  const linked = previous === undefined ? new Set<string>() : await linkIntactObjects(files, previous, destination);
  const isUnlinked = (path: string) => !linked.has(path);
  assertEnoughSpace(dataDir, destination, files.filter(isUnlinked));
  await copyDatabases(dataDir, destination);
  // Files are immutable and written before any row refers to them, so they are listed again and copied after the
  // databases.
  for (const path of listDataFiles(dataDir).filter(isUnlinked)) {
    mkdirSync(dirname(join(destination, path)), { recursive: true });
    try {
      copyFileSync(join(dataDir, path), join(destination, path));
    } catch (error) {
      // The upload lifecycle may delete an object during the copy, and a finished call its event.
      const hasGone = /^(?:s3\/objects|later)\//u.test(path) && errorCodeOf(error) === "ENOENT";
      if (!hasGone) throw error;
    }
  }
}

/** Never links to the live data, because damage to a file would then reach its backup too. */
async function linkIntactObjects(
  files: readonly string[],
  previous: string,
  destination: string,
): Promise<Set<string>> {
  const linked = new Set<string>();
  mkdirSync(join(destination, objectsPrefix), { recursive: true });
  for (const path of files.filter((file) => file.startsWith(objectsPrefix))) {
    try {
      if (objectsPrefix + (await hashFile(join(previous, path))) !== path) continue;
      linkSync(join(previous, path), join(destination, path));
      linked.add(path);
    } catch (error) {
      // The object is new or unreadable, or the file system has no hard links. It is copied instead.
      if (errorCodeOf(error) === undefined) throw error;
    }
  }
  return linked;
}

function assertEnoughSpace(dataDir: string, destination: string, files: readonly string[]): void {
  const { bavail, bsize } = statfsSync(destination);
  const sizeOf = (path: string) => statSync(join(dataDir, path), { throwIfNoEntry: false })?.size ?? 0;
  const databaseSizes = databases.map((path) => sizeOf(path) + sizeOf(`${path}-wal`));
  // Purging a database's deleted rows writes it once more, into its journal.
  const sizes = [...files.map(sizeOf), ...databaseSizes, Math.max(...databaseSizes)];
  const reserve = statSync(destination).dev === statSync(dataDir).dev ? reserveBytes : 0;
  const needed = sizes.reduce((sum, size) => sum + size, reserve);
  if (needed <= bavail * bsize) return;
  const share = reserve > 0 ? `, of which ${reserve / 1e6} MB stay free for the server,` : ",";
  throw new StartFailure(
    `the backup needs ${Math.ceil(needed / 1e6)} MB${share} but its disk has ${Math.floor((bavail * bsize) / 1e6)} MB free: free some space, or name a folder on another disk`,
  );
}

const listDataFiles = (dataDir: string): string[] =>
  listDataEntries(dataDir)
    .flatMap((name) =>
      statSync(join(dataDir, name), { throwIfNoEntry: false })?.isDirectory() === true
        ? listFilesRecursively(join(dataDir, name)).map((file) => `${name}/${file}`)
        : name,
    )
    .filter((path) => path !== lineageName && !excludedPaths.test(path));

async function copyDatabases(dataDir: string, destination: string): Promise<void> {
  using connections = new DisposableStack();
  const open = (path: string) =>
    connections.adopt(new DatabaseSync(join(dataDir, path), { timeout: 10_000 }), (connection) => {
      connection.close();
    });
  const existing = databases.filter((path) => existsSync(join(dataDir, path)));
  // Block all writers briefly while opening read transactions, which gives a crash-consistent snapshot across the
  // databases.
  const locks = existing.map(open);
  for (const lock of locks) lock.exec("BEGIN IMMEDIATE");
  const snapshots = existing.map((path) => {
    const database = open(path);
    database.exec("BEGIN");
    database.prepare("SELECT count(*) FROM sqlite_master").get();
    return { path, database };
  });
  for (const lock of locks) lock.exec("ROLLBACK");
  for (const { path, database } of snapshots) {
    mkdirSync(dirname(join(destination, path)), { recursive: true });
    await backup(database, join(destination, path));
    purgeDeletedRows(join(destination, path));
  }
}
