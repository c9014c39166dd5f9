import { DatabaseSync } from "node:sqlite";
import { StartFailure } from "../../errors.ts";

/**
 * Takes an OS-level lock on an empty SQLite file, so a killed process leaves no stale lock. Returns undefined if
 * another process holds it. Closing the result releases it.
 */
export function tryLockFile(path: string): DatabaseSync | undefined {
  const lock = new DatabaseSync(path, { timeout: 0 });
  try {
    lock.exec("BEGIN EXCLUSIVE");
    return lock;
  } catch (error) {
    lock.close();
    switch (sqliteErrorCode(error)) {
      case 5: // SQLITE_BUSY
        return undefined;
      case 26: // SQLITE_NOTADB
        throw new StartFailure(`${path} is corrupt: delete it, nothing is kept in it`);
      default:
        throw error;
    }
  }
}

const sqliteErrorCode = (error: unknown) => (error instanceof Error && "errcode" in error ? error.errcode : undefined);
