import { S3Error } from "../s3-error.ts";
import { queryValue } from "../s3-request.ts";
import type { S3Response } from "../s3-response.ts";
import { checksumOf } from "../storage/object-files.ts";
import { metadataHeaders, requireHeaderText } from "../storage/object-properties.ts";
import type { StoredVersion } from "../storage/version-index.ts";
import { etagOf, findVersion, isNotModified } from "../storage/version-lookup.ts";
import { type OperationContext, requireBucket, requireGrant } from "./operation-context.ts";

/** Implements GetObject and HeadObject, with versions, byte ranges and conditional headers. */
export function getObject(context: OperationContext): S3Response {
  const { request, settings, buckets, caller, store } = context;
  const { key } = request;
  requireGrant(buckets, caller, { verb: "read", bucket: request.bucket, key });
  const bucket = requireBucket(buckets, request.bucket).name;
  const version = queryValue(request, "versionId");
  const record = findVersion(store, { bucket, key, version });
  const headers = {
    ...versionHeaders(record),
    ...record.properties.headers,
    ...responseHeaderOverrides(context),
  };
  if (isNotModified(settings, record)) return { status: 304, headers };

  const range = requestedRange(settings, record);
  const checksum = !range && settings.get("x-amz-checksum-mode")?.toUpperCase() === "ENABLED";
  const { start, length } = range ?? { start: 0, length: record.size };
  const responseHeaders = {
    ...headers,
    "content-length": String(length),
    ...(checksum && checksumHeaders(record)),
    ...(range && { "content-range": range.header }),
  };
  const status = range ? 206 : 200;
  if (request.method === "HEAD") return { status, headers: responseHeaders };
  return {
    status,
    headers: responseHeaders,
    body: { descriptor: store.open(record), start, length },
  };
}

function versionHeaders(record: StoredVersion): Record<string, string> {
  const { metadata, lock, legalHold } = record.properties;
  return {
    "accept-ranges": "bytes",
    "last-modified": new Date(record.modified).toUTCString(),
    etag: etagOf(record),
    "x-amz-version-id": record.version,
    ...metadataHeaders(metadata),
    ...(lock && {
      "x-amz-object-lock-mode": lock.mode,
      "x-amz-object-lock-retain-until-date": new Date(lock.until).toISOString(),
    }),
    ...(legalHold && { "x-amz-object-lock-legal-hold": "ON" }),
  };
}

function checksumHeaders(record: StoredVersion) {
  const { algorithm } = record.properties;
  return {
    [`x-amz-checksum-${algorithm}`]: checksumOf(record, algorithm),
    "x-amz-checksum-type": "FULL_OBJECT",
  };
}

const responseHeaderOverrides = ({ request }: OperationContext): Record<string, string> =>
  Object.fromEntries(
    ["cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires"].flatMap(
      (name) => {
        const value = queryValue(request, `response-${name}`);
        return value === undefined ? [] : [[name, requireHeaderText(value)] as const];
      },
    ),
  );

/** A byte range and its Content-Range header. */
type Range = { readonly start: number; readonly length: number; readonly header: string };

/** Parses the Range header. Returns undefined to send the whole object, as S3 does for a header it cannot parse. */
function requestedRange(settings: ReadonlyMap<string, string>, record: StoredVersion): Range | undefined {
  const [, first = "", last = ""] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(settings.get("range")?.trim() ?? "") ?? [];
  if (first === "" && last === "") return undefined;
  const ifRange = settings.get("if-range");
  if (ifRange !== undefined && ifRange !== etagOf(record)) return undefined;

  const { size } = record;
  const start = first === "" ? Math.max(0, size - Number(last)) : Number(first);
  const end = first === "" || last === "" ? size - 1 : Math.min(Number(last), size - 1);
  if (first !== "" && last !== "" && Number(last) < start) return undefined;
  if (start >= size || end < start) {
    throw new S3Error("InvalidRange", "The requested range is not satisfiable", {
      details: { RangeRequested: settings.get("range") ?? "", ActualObjectSize: size },
      headers: { "content-range": `bytes */${size}` },
    });
  }
  return { start, length: end - start + 1, header: `bytes ${start}-${end}/${size}` };
}
