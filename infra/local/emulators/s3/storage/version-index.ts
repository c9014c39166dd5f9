import { DatabaseSync, type StatementSync } from "node:sqlite";
import * as z from "zod";

/** Opens the SQLite index of object versions, creating its tables if needed. Commits are synced to disk. */
export function openVersionIndex(path: string): DatabaseSync {
  const database = new DatabaseSync(path);
  database.exec(`
    PRAGMA journal_mode = WAL;
    PRAGMA synchronous = FULL;
    PRAGMA busy_timeout = 5000;
    CREATE TABLE IF NOT EXISTS versions (
      sequence INTEGER PRIMARY KEY AUTOINCREMENT,
      bucket TEXT NOT NULL,
      key TEXT NOT NULL,
      version TEXT NOT NULL UNIQUE,
      kind TEXT NOT NULL,
      modified INTEGER NOT NULL,
      sha256 TEXT,
      md5 TEXT,
      crc32 TEXT,
      size INTEGER,
      properties TEXT
    ) STRICT;
    CREATE INDEX IF NOT EXISTS by_key ON versions (bucket, key, sequence DESC);
    CREATE INDEX IF NOT EXISTS by_bytes ON versions (sha256);
    CREATE TABLE IF NOT EXISTS announcements (
      sequence INTEGER PRIMARY KEY,
      bucket TEXT NOT NULL,
      key TEXT NOT NULL,
      version TEXT NOT NULL,
      size INTEGER NOT NULL
    ) STRICT;
  `);
  return database;
}

const stringMap = z.record(z.string(), z.string());

/** The headers, metadata and lock settings stored with an object version. */
export const ObjectProperties = z.object({
  /** Stored response headers, keyed by lower-case name. */
  headers: stringMap,
  /** User metadata without the `x-amz-meta-` prefix. */
  metadata: stringMap,
  algorithm: z.enum(["crc32", "sha256"]),
  lock: z.object({ mode: z.enum(["GOVERNANCE", "COMPLIANCE"]), until: z.number() }).optional(),
  legalHold: z.boolean().optional(),
});
export type ObjectProperties = z.infer<typeof ObjectProperties>;

const versionIdentity = {
  sequence: z.int(),
  bucket: z.string(),
  key: z.string(),
  version: z.string(),
};

/** An object version that has content, as opposed to a delete marker. */
export const StoredVersion = z.object({
  ...versionIdentity,
  kind: z.literal("object"),
  modified: z.number(),
  sha256: z.string(),
  md5: z.string(),
  crc32: z.string(),
  size: z.int(),
  properties: z.string().transform((text) => ObjectProperties.parse(JSON.parse(text))),
});
export type StoredVersion = z.infer<typeof StoredVersion>;

const DeleteMarker = z.object({
  ...versionIdentity,
  kind: z.literal("marker"),
  modified: z.number(),
});

/** A row of the version index: an object version or a delete marker. */
export const VersionRecord = z.discriminatedUnion("kind", [StoredVersion, DeleteMarker]);
export type VersionRecord = z.infer<typeof VersionRecord>;

type ListingQuery = {
  readonly bucket: string;
  readonly prefix: string;
  readonly delimiter: string;
  readonly limit: number;
  /** The key or common prefix after which to continue. */
  readonly after: string;
  /** The last listed version of the key `after`, if it has more. */
  readonly afterVersion?: string;
};

/** One page of an S3 listing, in byte order of the keys. */
export type ListingPage = {
  readonly records: readonly (VersionRecord & { readonly latest: boolean })[];
  readonly prefixes: readonly string[];
  /** The cursor for the next page, if there is one. */
  readonly next?: { readonly key: string; readonly version?: string };
};

/** The listing mode: current objects only, or all versions and delete markers. */
export type Listing = {
  readonly objects: (query: ListingQuery) => ListingPage;
  readonly versions: (query: ListingQuery) => ListingPage;
};

const isLatestSql = "sequence = (SELECT max(sequence) FROM versions o WHERE o.bucket = v.bucket AND o.key = v.key)";
const afterCursorSql = `bucket = :bucket AND key >= :prefix AND (key > :after
  OR (key = :after AND sequence < (SELECT sequence FROM versions WHERE version = :afterVersion)))`;

export function createListing(database: DatabaseSync): Listing {
  const select = (condition: string) =>
    database.prepare(
      `SELECT *, ${isLatestSql} AS latest FROM versions v WHERE ${afterCursorSql} ${condition}
       ORDER BY key, sequence DESC`,
    );
  const current = select(`AND kind = 'object' AND ${isLatestSql}`);
  const all = select("");
  return {
    objects: (query) => readPage(current, query),
    versions: (query) => readPage(all, query),
  };
}

function readPage(
  statement: StatementSync,
  { bucket, prefix, after, afterVersion = "", delimiter, limit }: ListingQuery,
): ListingPage {
  const records: (VersionRecord & { latest: boolean })[] = [];
  const prefixes = new Set<string>();
  const isAlreadyListed = (key: string) => {
    const group = commonPrefixOf(key, prefix, delimiter);
    return group !== undefined && (prefixes.has(group) || group === after);
  };
  let next: ListingPage["next"];

  for (const row of statement.iterate({ bucket, prefix, after, afterVersion })) {
    const record = VersionRecord.parse(row);
    if (!record.key.startsWith(prefix)) break;
    if (isAlreadyListed(record.key)) continue;
    if (records.length + prefixes.size >= limit) {
      return { records, prefixes: [...prefixes], ...(next && { next }) };
    }
    const group = commonPrefixOf(record.key, prefix, delimiter);
    if (group === undefined) records.push({ ...record, latest: row["latest"] === 1 });
    else prefixes.add(group);
    next = group === undefined ? { key: record.key, version: record.version } : { key: group };
  }
  return { records, prefixes: [...prefixes] };
}

function commonPrefixOf(key: string, prefix: string, delimiter: string) {
  const end = delimiter === "" ? -1 : key.indexOf(delimiter, prefix.length);
  return end < 0 ? undefined : key.slice(0, end + delimiter.length);
}
