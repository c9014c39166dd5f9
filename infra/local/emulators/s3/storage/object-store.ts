import { randomBytes } from "node:crypto";
import { closeSync, existsSync, fsyncSync, openSync, renameSync, rmSync } from "node:fs";
import { rm } from "node:fs/promises";
import type { DatabaseSync } from "node:sqlite";
import { inTransaction } from "../../in-transaction.ts";
import type { Bucket } from "./buckets.ts";
import { type SizeLimit, type StoreFolders, type StagedUpload, stageFile } from "./object-files.ts";
import { type ObjectProperties, type StoredVersion, VersionRecord } from "./version-index.ts";

/** The destination of a new version. `guard` receives the current version and may throw to reject the write. */
type Target = {
  readonly bucket: Bucket;
  readonly key: string;
  readonly properties: ObjectProperties;
  readonly guard: (current: StoredVersion | undefined) => void;
};

type Bytes = Pick<StoredVersion, "sha256" | "md5" | "crc32" | "size">;

/**
 * Stores objects as content-addressed files with a SQLite index of versions. A file is written before its row and
 * deleted after it, so the index never refers to an incomplete file. Files orphaned by a crash are removed at the next
 * start.
 */
export type ObjectStore = {
  readonly stage: (bytes: AsyncIterable<Buffer>, limit: SizeLimit) => Promise<StagedUpload>;
  /** Deletes a staged upload that will not be committed. */
  readonly discard: (staged: StagedUpload) => Promise<void>;
  readonly commit: (target: Target, staged: StagedUpload) => StoredVersion;
  readonly copy: (target: Target, source: StoredVersion) => StoredVersion;
  readonly addDeleteMarker: (bucket: string, key: string) => VersionRecord;
  readonly deleteVersion: (record: VersionRecord) => void;
  readonly latest: (bucket: string, key: string) => VersionRecord | undefined;
  readonly version: (bucket: string, key: string, version: string) => VersionRecord | undefined;
  /** Returns a file descriptor, which stays valid if the object is deleted. The caller closes it. */
  readonly open: (record: StoredVersion) => number;
};

type ObjectStoreDeps = {
  readonly database: DatabaseSync;
  readonly folders: StoreFolders;
  readonly now: () => number;
  /** Whether storing this key queues an object-created event. `onCommitted` then wakes the notifier. */
  readonly shouldNotify: (bucket: Bucket, key: string) => boolean;
  readonly onCommitted: () => void;
};

/** Creates the S3 emulator's object store over its folders and version index. */
export function createObjectStore({
  database,
  folders,
  now: clock,
  shouldNotify,
  onCommitted,
}: ObjectStoreDeps): ObjectStore {
  const byKey = database.prepare("SELECT * FROM versions WHERE bucket = ? AND key = ? ORDER BY sequence DESC LIMIT 1");
  const byVersion = database.prepare("SELECT * FROM versions WHERE version = ? AND bucket = ? AND key = ?");
  const insert = database.prepare(
    `INSERT INTO versions (bucket, key, version, kind, modified, sha256, md5, crc32, size, properties)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING *`,
  );
  const queueEvent = database.prepare(
    "INSERT INTO announcements (sequence, bucket, key, version, size) VALUES (?, ?, ?, ?, ?)",
  );
  const remove = database.prepare("DELETE FROM versions WHERE version = ?");
  const bytesInUse = database.prepare("SELECT 1 FROM versions WHERE sha256 = ? LIMIT 1");

  const now = () => Math.trunc(clock());
  const latest = (bucket: string, key: string) => VersionRecord.optional().parse(byKey.get(bucket, key));

  const add = ({ bucket, key, properties, guard }: Target, bytes: Bytes, placeFile: () => void) => {
    const stored = inTransaction(database, () => {
      const current = latest(bucket.name, key);
      guard(current?.kind === "object" ? current : undefined);
      placeFile();
      const { sha256, md5, crc32, size } = bytes;
      const columns = [sha256, md5, crc32, size, JSON.stringify(properties)];
      const row = insert.get(bucket.name, key, newVersionId(), "object", now(), ...columns);
      const record = VersionRecord.parse(row);
      if (record.kind !== "object") throw new Error('The inserted version row is not of kind "object"');
      if (shouldNotify(bucket, key)) {
        queueEvent.run(record.sequence, bucket.name, key, record.version, size);
      }
      return record;
    });
    onCommitted();
    return stored;
  };

  return {
    latest,
    stage: (bytes, limit) => stageFile(folders.staging, bytes, limit),
    discard: ({ path }) => rm(path, { force: true }),
    commit: (target, staged) => {
      try {
        return add(target, staged, () => {
          commitFile(staged, folders);
        });
      } finally {
        rmSync(staged.path, { force: true });
      }
    },
    copy: (target, source) => add(target, source, () => undefined),
    addDeleteMarker: (bucket, key) => {
      const nullColumns = [null, null, null, null, null];
      return VersionRecord.parse(insert.get(bucket, key, newVersionId(), "marker", now(), ...nullColumns));
    },
    deleteVersion: (record) => {
      remove.run(record.version);
      if (record.kind === "marker" || bytesInUse.get(record.sha256)) return;
      rmSync(folders.contentPath(record.sha256), { force: true });
    },
    version: (bucket, key, version) => VersionRecord.optional().parse(byVersion.get(version, bucket, key)),
    open: (record) => openSync(folders.contentPath(record.sha256), "r"),
  };
}

const newVersionId = () => randomBytes(24).toString("base64url");

/** Moves a staged file into place. Identical content shares one file, so a copy costs only a row. */
function commitFile({ path, sha256 }: StagedUpload, { objects, contentPath }: StoreFolders) {
  if (existsSync(contentPath(sha256))) return;
  renameSync(path, contentPath(sha256));
  // Windows cannot sync a directory.
  if (process.platform === "win32") return;
  // Sync the directory, or the row could survive a power cut while the file name does not.
  const folder = openSync(objects, "r");
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}
