import type { DatabaseSync } from "node:sqlite";
import type { Bucket } from "./buckets.ts";
import type { ObjectStore } from "./object-store.ts";
import { VersionRecord } from "./version-index.ts";

const dayMs = 86_400_000;

/**
 * Deletes the versions that S3 would have removed by now. It leaves out the delete marker that S3 keeps in between. A
 * version whose event is still undelivered stays.
 */
export function applyLifecycle(
  database: DatabaseSync,
  store: Pick<ObjectStore, "deleteVersion">,
  { name: bucket, lifecycle }: Bucket,
  nowMs: number,
): void {
  if (!lifecycle) return;
  const noncurrentBefore = nowMs - lifecycle.noncurrentDays * dayMs;
  const expired = database
    .prepare(
      `SELECT * FROM versions v
       WHERE bucket = :bucket AND substr(key, 1, length(:prefix)) = :prefix
         AND sequence NOT IN (SELECT sequence FROM announcements)
         AND (modified <= :createdBefore OR EXISTS (
           SELECT 1 FROM versions newer WHERE newer.bucket = v.bucket AND newer.key = v.key
             AND newer.sequence > v.sequence AND newer.modified <= :noncurrentBefore))
       ORDER BY sequence`,
    )
    .all({
      bucket,
      prefix: lifecycle.prefix,
      noncurrentBefore,
      createdBefore: noncurrentBefore - lifecycle.currentDays * dayMs,
    });
  for (const row of expired) store.deleteVersion(VersionRecord.parse(row));
}
