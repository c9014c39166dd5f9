import { chmodSync, copyFileSync, existsSync, mkdirSync, readdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { backup, DatabaseSync } from "node:sqlite";
import { assertFolderUsable } from "../data-folder.ts";
import { StartFailure } from "../reason-of.ts";
import { endpointVariables } from "../settings.ts";
import { assertWritable } from "../writable-folder.ts";
import { filesBelow, writeContents } from "./contents.ts";

/** What is written all the time; executions, records and the list of files belong to one moment. */
const databases = ["states/states.sqlite", "dynamodb/tables.sqlite", "s3/index.sqlite"];

/** What belongs to the process alone, or is no record. */
const left =
  /^(?:logs|s3\/staging|verify-scratch)\/|^host\.|\/host\.pid$|\.sqlite(?:-[\w-]+)?$|\.draft$/u;

/**
 * Copies everything of this system into a new folder, while it runs or not: tables, files, keys, executions
 * and mails, as they were at one moment. Answers how many files that are.
 */
export const makeBackup = async (
  dataDir: string,
  into: string,
  outside: Readonly<Record<string, string | undefined>>,
): Promise<number> => {
  assertFolderUsable(dataDir);
  if (!existsSync(join(dataDir, "secret.txt")))
    throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  const elsewhere = Object.values(endpointVariables).filter((name) => (outside[name] ?? "") !== "");
  if (elsewhere.length > 0) {
    throw new StartFailure(
      `${elsewhere.join(", ")} is set, so part of the data is not here: back that service up by its own means`,
    );
  }
  const isInside = `${resolve(into)}/`.startsWith(`${resolve(dataDir)}/`);
  if (isInside || (existsSync(into) && readdirSync(into).length > 0))
    throw new StartFailure(`${into} is not an empty folder outside ${dataDir}: name a new one`);
  assertWritable(into, "name another folder");
  mkdirSync(into, { recursive: true });
  chmodSync(into, 0o700);
  await copyDatabases(dataDir, into);
  // Files are written before a row names them and never changed, so they may be copied later.
  for (const path of filesBelow(dataDir).filter((one) => !left.test(one))) {
    mkdirSync(dirname(join(into, path)), { recursive: true });
    copyFileSync(join(dataDir, path), join(into, path));
  }
  return writeContents(into, new Date().toISOString());
};

const copyDatabases = async (dataDir: string, into: string): Promise<void> => {
  using opened = new DisposableStack();
  const open = (path: string) =>
    opened.adopt(new DatabaseSync(join(dataDir, path), { timeout: 10_000 }), (one) => {
      one.close();
    });
  const there = databases.filter((path) => existsSync(join(dataDir, path)));
  // For an instant nobody writes anywhere: what is read from then on is as after a loss of power.
  const locks = there.map(open);
  for (const lock of locks) lock.exec("BEGIN IMMEDIATE");
  const seen = there.map((path) => {
    const database = open(path);
    database.exec("BEGIN");
    database.prepare("SELECT count(*) FROM sqlite_master").get();
    return { path, database };
  });
  for (const lock of locks) lock.exec("ROLLBACK");
  for (const { path, database } of seen) {
    mkdirSync(dirname(join(into, path)), { recursive: true });
    await backup(database, join(into, path));
  }
};
