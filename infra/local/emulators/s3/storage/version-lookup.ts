import { S3Error } from "../s3-error.ts";
import type { ObjectStore } from "./object-store.ts";
import type { StoredVersion, VersionRecord } from "./version-index.ts";

type VersionRef = {
  readonly bucket: string;
  readonly key: string;
  readonly version?: string | undefined;
};

/**
 * Returns the requested version, or the latest if none is named. Throws S3's error if it is missing or a delete marker.
 */
export function findVersion(store: ObjectStore, { bucket, key, version }: VersionRef): StoredVersion {
  const record =
    version === undefined ? store.latest(bucket, key) : store.version(bucket, key, requireVersionId(version));
  if (record?.kind === "object") return record;
  if (version === undefined) {
    throw new S3Error("NoSuchKey", "The specified key does not exist.", {
      details: { Key: key },
      headers: markerHeaders(record),
    });
  }
  if (record) {
    throw new S3Error("MethodNotAllowed", "The specified method is not allowed against this resource.", {
      headers: { ...markerHeaders(record), allow: "DELETE" },
    });
  }
  throw new S3Error("NoSuchVersion", "The specified version does not exist.", {
    details: { Key: key, VersionId: version },
  });
}

/** Returns `version` if it is a well-formed version id; otherwise throws InvalidArgument. */
export function requireVersionId(version: string): string {
  if (/^[\w.-]{1,64}$/.test(version)) return version;
  throw new S3Error("InvalidArgument", "Invalid version id specified", {
    details: { ArgumentName: "versionId" },
  });
}

const markerHeaders = (record: VersionRecord | undefined): Record<string, string> =>
  record ? { "x-amz-delete-marker": "true", "x-amz-version-id": record.version } : {};

/** Returns a version's ETag, with the quotes that HTTP requires. */
export const etagOf = ({ md5 }: Pick<StoredVersion, "md5">): string => `"${md5}"`;

/** Returns a check of a write's If-Match and If-None-Match headers against the current version. */
export function createWriteGuard(settings: ReadonlyMap<string, string>) {
  const match = settings.get("if-match");
  const noneMatch = settings.get("if-none-match");
  if (noneMatch !== undefined && noneMatch.trim() !== "*") {
    throw new S3Error("NotImplemented", "If-None-Match takes * only when writing");
  }
  return (current: StoredVersion | undefined): void => {
    if (noneMatch !== undefined && current) throw preconditionFailed("If-None-Match");
    if (match === undefined) return;
    if (!current) throw new S3Error("NoSuchKey", "The specified key does not exist.");
    if (!matchesEtag(match, current)) throw preconditionFailed("If-Match");
  };
}

/**
 * Evaluates a read's conditional headers. Returns true if the client's copy is current, and throws if a precondition
 * fails.
 */
export function isNotModified(settings: ReadonlyMap<string, string>, record: StoredVersion, prefix = ""): boolean {
  const match = settings.get(`${prefix}if-match`);
  const noneMatch = settings.get(`${prefix}if-none-match`);
  const since = Date.parse(settings.get(`${prefix}if-modified-since`) ?? "");
  const unmodified = Date.parse(settings.get(`${prefix}if-unmodified-since`) ?? "");
  const modified = Math.floor(record.modified / 1000) * 1000;
  if (match !== undefined && !matchesEtag(match, record)) throw preconditionFailed("If-Match");
  if (match === undefined && modified > unmodified) throw preconditionFailed("If-Unmodified-Since");
  return noneMatch === undefined ? modified <= since : matchesEtag(noneMatch, record);
}

/** Builds S3's PreconditionFailed error for a conditional header. */
export const preconditionFailed = (condition: string): S3Error =>
  new S3Error("PreconditionFailed", "At least one of the pre-conditions you specified did not hold", {
    details: { Condition: condition },
  });

const matchesEtag = (list: string, record: StoredVersion) =>
  list
    .split(",")
    .map((tag) => tag.trim().replace(/^W\//, ""))
    .some((tag) => tag === "*" || tag === etagOf(record) || tag === record.md5);
