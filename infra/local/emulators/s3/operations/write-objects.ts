import { receiveBody } from "../receive-body.ts";
import { S3Error } from "../s3-error.ts";
import { queryValue } from "../s3-request.ts";
import { type S3Response, s3Namespace, xmlResponse, xmlDocument } from "../s3-response.ts";
import { checksumOf, parseChecksumAlgorithm } from "../storage/object-files.ts";
import {
  hasLockHeaders,
  resolveObjectLock,
  requireUnlocked,
  parseObjectProperties,
} from "../storage/object-properties.ts";
import type { StoredVersion } from "../storage/version-index.ts";
import {
  etagOf,
  preconditionFailed,
  findVersion,
  isNotModified,
  requireVersionId,
  createWriteGuard,
} from "../storage/version-lookup.ts";
import { type OperationContext, requireBucket, requireGrant } from "./operation-context.ts";

/** Implements PutObject: stores the body as a new version. */
export async function putObject(context: OperationContext): Promise<S3Response> {
  const { request, settings, buckets, caller, store, now } = context;
  const { key } = request;
  requireGrant(buckets, caller, { verb: "write", bucket: request.bucket, key });
  const bucket = requireBucket(buckets, request.bucket);
  const written = parseObjectProperties(settings);
  const lock = resolveObjectLock(settings, bucket, now());
  const guard = createWriteGuard(settings);
  const current = store.latest(bucket.name, key);
  guard(current?.kind === "object" ? current : undefined);

  const { staged, checksum } = await receiveBody(context);
  if (hasLockHeaders(settings) && !checksum && !settings.has("content-md5")) {
    await store.discard(staged);
    throw new S3Error(
      "InvalidRequest",
      "Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters",
    );
  }
  const properties = { ...written, ...lock, algorithm: checksum?.algorithm ?? "crc32" } as const;
  return {
    status: 200,
    headers: writeResultHeaders(store.commit({ bucket, key, properties, guard }, staged)),
  };
}

/** Returns the response headers of a write: ETag, version id and checksum. */
export const writeResultHeaders = (record: StoredVersion): Record<string, string> => ({
  etag: etagOf(record),
  "x-amz-version-id": record.version,
  [`x-amz-checksum-${record.properties.algorithm}`]: checksumOf(record, record.properties.algorithm),
  "x-amz-checksum-type": "FULL_OBJECT",
});

/** Implements DeleteObject: adds a delete marker, or deletes the named version unless it is locked. */
export function deleteObject({ request, settings, buckets, caller, store, now }: OperationContext): S3Response {
  const { key } = request;
  requireGrant(buckets, caller, { verb: "delete", bucket: request.bucket, key });
  const bucket = requireBucket(buckets, request.bucket).name;
  const version = queryValue(request, "versionId");
  if (version === undefined) return deletedResponse(store.addDeleteMarker(bucket, key).version, true);

  const record = store.version(bucket, key, requireVersionId(version));
  if (record?.kind === "object") {
    const bypassRequested = settings.get("x-amz-bypass-governance-retention")?.toLowerCase() === "true";
    requireUnlocked(record, now(), bypassRequested && caller.grants === "everything");
  }
  if (record) store.deleteVersion(record);
  return deletedResponse(version, record?.kind === "marker");
}

const deletedResponse = (version: string, marker: boolean): S3Response => ({
  status: 204,
  headers: { "x-amz-version-id": version, ...(marker && { "x-amz-delete-marker": "true" }) },
});

/** Implements CopyObject: atomically creates a new version with the content of another. */
export function copyObject({ request, settings, buckets, caller, store, now }: OperationContext): S3Response {
  const source = parseCopySource(settings.get("x-amz-copy-source") ?? "");
  const { key } = request;
  requireGrant(buckets, caller, { verb: "read", bucket: source.bucket, key: source.key });
  requireGrant(buckets, caller, { verb: "write", bucket: request.bucket, key });
  const bucket = requireBucket(buckets, request.bucket);
  requireBucket(buckets, source.bucket);
  const record = findVersion(store, source);
  if (isNotModified(settings, record, "x-amz-copy-source-")) throw preconditionFailed("x-amz-copy-source-if");

  const replaces = replacesProperties(settings);
  const isSelfCopy = source.bucket === bucket.name && source.key === key && !source.version;
  if (isSelfCopy && !replaces) {
    throw new S3Error(
      "InvalidRequest",
      "This copy request is illegal because it is trying to copy an object to itself without changing its metadata.",
    );
  }
  const { headers, metadata, algorithm } = record.properties;
  const written = parseObjectProperties(settings);
  const requestedAlgorithm = settings.get("x-amz-checksum-algorithm");
  const properties = {
    ...(replaces ? written : { headers, metadata }),
    ...resolveObjectLock(settings, bucket, now()),
    algorithm: requestedAlgorithm === undefined ? algorithm : parseChecksumAlgorithm(requestedAlgorithm),
  };
  const copy = store.copy({ bucket, key, properties, guard: createWriteGuard(settings) }, record);
  const { etag: _etag, ...resultHeaders } = writeResultHeaders(copy);
  const result = xmlDocument(
    [
      "CopyObjectResult",
      [
        ["LastModified", new Date(copy.modified).toISOString()],
        ["ETag", etagOf(copy)],
        [`Checksum${properties.algorithm.toUpperCase()}`, checksumOf(copy, properties.algorithm)],
      ],
    ],
    s3Namespace,
  );
  return xmlResponse(200, result, {
    ...resultHeaders,
    "x-amz-copy-source-version-id": record.version,
  });
}

function parseCopySource(header: string) {
  const [path = "", version] = header.split(/\?versionId=/);
  let decoded: string;
  try {
    decoded = decodeURIComponent(path).replace(/^\//, "");
  } catch {
    decoded = "";
  }
  const slash = decoded.indexOf("/");
  const [bucket, key] = [decoded.slice(0, Math.max(0, slash)), decoded.slice(slash + 1)];
  if (bucket && key) return { bucket, key, version };
  throw new S3Error("InvalidArgument", "Copy Source must mention the source bucket and key");
}

function replacesProperties(settings: ReadonlyMap<string, string>) {
  const directive = settings.get("x-amz-metadata-directive") ?? "COPY";
  if (directive === "COPY" || directive === "REPLACE") return directive === "REPLACE";
  throw new S3Error("InvalidArgument", "Unknown metadata directive.");
}
