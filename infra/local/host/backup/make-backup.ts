import { chmodSync, copyFileSync, existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { purgeDeletedRows } from "../../emulators/dynamodb/purge-deleted-rows.ts";
import { errorCodeOf, StartFailure } from "../../errors.ts";
import { listDataEntries } from "../data-folder/data-entries.ts";
import { assertFolderUsable } from "../data-folder/data-folder.ts";
import { assertWritable } from "../data-folder/writable-folder.ts";
import { endpointVariables } from "../settings.ts";
import { listFilesRecursively, writeBackupManifest } from "./contents.ts";

/**
 * The live SQLite databases. Executions, records and the object index must be copied from the same
 * instant.
 */
const databases = ["states/states.sqlite", "dynamodb/tables.sqlite", "s3/index.sqlite"];

/**
 * Files that are not copied as they are: logs, scratch and temporary files, process state and the
 * databases.
 */
const excludedPaths = /^(?:logs|s3\/staging|verify-scratch)\/|^host\.|\/host\.pid$|\.sqlite(?:-[\w-]+)?$|\.draft$/u;

/**
 * Copies the data folder (tables, objects, keys, executions and emails) into a new folder as a
 * consistent snapshot, even while the host runs. Returns the number of files.
 */
export const makeBackup = async (
  dataDir: string,
  destination: string,
  env: Readonly<Record<string, string | undefined>>,
): Promise<number> => {
  assertFolderUsable(dataDir);
  if (!existsSync(join(dataDir, "secret.txt")))
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  const externalEndpoints = Object.values(endpointVariables).filter((name) => (env[name] ?? "") !== "");
  if (externalEndpoints.length > 0) {
    throw new StartFailure(
      `${externalEndpoints.join(", ")} is set, so part of the data is not here: back that service up by its own means`,
    );
  }
  const isInside = `${resolve(destination)}/`.startsWith(`${resolve(dataDir)}/`);
  if (isInside || (existsSync(destination) && readdirSync(destination).length > 0))
    throw new StartFailure(`${destination} is not an empty folder outside ${dataDir}: name a new one`);
  assertWritable(destination, "name another folder");
  mkdirSync(destination, { recursive: true });
  chmodSync(destination, 0o700);
  await copyDatabases(dataDir, destination);
  // Files are immutable and written before any row refers to them, so they can be copied after the
  // databases.
  for (const path of listDataFiles(dataDir).filter((file) => !excludedPaths.test(file))) {
    mkdirSync(dirname(join(destination, path)), { recursive: true });
    try {
      copyFileSync(join(dataDir, path), join(destination, path));
    } catch (error) {
      // The upload lifecycle may delete an object during the copy.
      const hasExpired = path.startsWith("s3/objects/") && errorCodeOf(error) === "ENOENT";
      if (!hasExpired) throw error;
    }
  }
  return writeBackupManifest(destination, new Date().toISOString());
};

const listDataFiles = (dataDir: string): string[] =>
  listDataEntries(dataDir).flatMap((name) =>
    statSync(join(dataDir, name), { throwIfNoEntry: false })?.isDirectory() === true
      ? listFilesRecursively(join(dataDir, name)).map((file) => `${name}/${file}`)
      : name,
  );

const copyDatabases = async (dataDir: string, destination: string): Promise<void> => {
  using connections = new DisposableStack();
  const open = (path: string) =>
    connections.adopt(new DatabaseSync(join(dataDir, path), { timeout: 10_000 }), (connection) => {
      connection.close();
    });
  const existing = databases.filter((path) => existsSync(join(dataDir, path)));
  // Block all writers briefly while opening read transactions, which gives a crash-consistent
  // snapshot across the databases.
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
};
