import { DatabaseSync } from "node:sqlite";

/**
 * On a full disk, dynoxide 1.2.1 can keep part of a transaction that outgrows SQLite's cache. The default holds about
 * 450 pages, and our transactions reach 402. dynoxide 1.3 fixes the cause. The file's header stores this size, so it
 * applies to dynoxide's connection too.
 */
const cachePages = 8000;

/**
 * Rewrites a database file that nothing else is writing, or creates it. SQLite only marks the space of a deleted or
 * replaced row as free, so an erased address stays readable until then.
 */
export function purgeDeletedRows(file: string): void {
  using database = new DatabaseSync(file, { timeout: 5_000 });
  // First, because the rewrite fails on a nearly full disk.
  database.exec(`PRAGMA default_cache_size = ${cachePages}`);
  database.exec("VACUUM; PRAGMA wal_checkpoint(TRUNCATE)");
}
