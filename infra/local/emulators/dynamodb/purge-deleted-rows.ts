import { existsSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";

/**
 * Rewrites a database file that nothing else is writing. SQLite only marks the space of a deleted or replaced row as
 * free, so an erased address stays readable until then.
 */
export function purgeDeletedRows(file: string): void {
  if (!existsSync(file)) return;
  using database = new DatabaseSync(file, { timeout: 5_000 });
  database.exec("VACUUM; PRAGMA wal_checkpoint(TRUNCATE)");
}
