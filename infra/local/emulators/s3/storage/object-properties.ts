import { S3Error } from "../s3-error.ts";
import type { Bucket } from "./buckets.ts";
import type { ObjectProperties, StoredVersion } from "./version-index.ts";

const storedHeaders = [
  "cache-control",
  "content-disposition",
  "content-encoding",
  "content-language",
  "content-type",
  "expires",
] as const;
const metadataPrefix = "x-amz-meta-";
const maxMetadataBytes = 2048;
const unsupportedHeaders = [
  "x-amz-tagging",
  "x-amz-website-redirect-location",
  "x-amz-grant-",
  "x-amz-server-side-encryption-customer-",
  "x-amz-copy-source-server-side-encryption-customer-",
  "x-amz-copy-source-range",
  "x-amz-write-offset-bytes",
];

/** Parses the headers and user metadata to store with an object, from request headers or form fields. */
export function parseObjectProperties(
  settings: ReadonlyMap<string, string>,
): Pick<ObjectProperties, "headers" | "metadata"> {
  rejectUnsupportedHeaders(settings);
  const headers = Object.fromEntries(
    storedHeaders.flatMap((name) => {
      const value = settings.get(name);
      const cleaned = name === "content-encoding" ? withoutAwsChunked(value) : value;
      return cleaned ? [[name, requireHeaderText(cleaned)] as const] : [];
    }),
  );
  const metadata = Object.fromEntries(
    [...settings].flatMap(([name, value]) =>
      name.startsWith(metadataPrefix) ? [[name.slice(metadataPrefix.length), requireText(value)] as const] : [],
    ),
  );
  requireMetadata(metadata);
  return { headers: { "content-type": "binary/octet-stream", ...headers }, metadata };
}

/** Returns `text` if it is a valid ISO-8859-1 header value, as S3 requires; otherwise throws. */
export function requireHeaderText(text: string): string {
  if (/^[\t\u0020-\u007e\u00a0-\u00ff]*$/.test(text)) return text;
  throw new S3Error("InvalidArgument", "Header value cannot be represented using ISO-8859-1.");
}

/** Converts user metadata to response headers. Non-ASCII values are RFC 2047 encoded. */
export const metadataHeaders = (metadata: ObjectProperties["metadata"]): Record<string, string> =>
  Object.fromEntries(
    Object.entries(metadata).map(([name, value]) => [
      `${metadataPrefix}${name}`,
      /^[\u0020-\u007e]*$/.test(value) ? value : `=?UTF-8?B?${Buffer.from(value).toString("base64")}?=`,
    ]),
  );

function requireText(text: string) {
  if (!/[\u0000-\u0008\u000a-\u001f\u007f]/.test(text)) return text;
  throw new S3Error("InvalidArgument", "Metadata values must not contain control characters");
}

function requireMetadata(metadata: ObjectProperties["metadata"]) {
  const size = Buffer.byteLength(Object.entries(metadata).flat().join(""));
  if (size > maxMetadataBytes) {
    throw new S3Error("MetadataTooLarge", "Your metadata headers exceed the maximum allowed metadata size", {
      details: { Size: size, MaxSizeAllowed: maxMetadataBytes },
    });
  }
  if (!Object.keys(metadata).every((name) => /^[a-z0-9!#$%&'*+.^_`|~-]+$/.test(name))) {
    throw new S3Error("InvalidArgument", "A metadata name is not a header name");
  }
}

function rejectUnsupportedHeaders(settings: ReadonlyMap<string, string>) {
  const unsupported = [...settings.keys()].find((name) =>
    unsupportedHeaders.some((headerPrefix) => name.startsWith(headerPrefix)),
  );
  const acl = settings.get("x-amz-acl") ?? settings.get("acl") ?? "private";
  if (unsupported === undefined && (acl === "private" || acl === "bucket-owner-full-control")) return;
  throw new S3Error("NotImplemented", "A header you provided implies functionality that is not implemented", {
    details: { Header: unsupported ?? "x-amz-acl" },
  });
}

/** `aws-chunked` describes the transfer, not the object. */
const withoutAwsChunked = (encoding: string | undefined) =>
  encoding
    ?.split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "aws-chunked")
    .join(",");

type Lock = Pick<ObjectProperties, "lock" | "legalHold">;

const dayMs = 86_400_000;

/** Returns a new version's Object Lock settings: those in the request, or else the bucket's default retention. */
export function resolveObjectLock(
  settings: ReadonlyMap<string, string>,
  { objectLock, retention }: Bucket,
  now: number,
): Lock {
  const mode = settings.get("x-amz-object-lock-mode");
  const until = settings.get("x-amz-object-lock-retain-until-date");
  const hold = settings.get("x-amz-object-lock-legal-hold");
  if (!hasLockHeaders(settings)) {
    return retention && objectLock ? { lock: { mode: retention.mode, until: now + retention.days * dayMs } } : {};
  }
  if (!objectLock) {
    throw new S3Error("InvalidRequest", "Bucket is missing Object Lock Configuration");
  }
  if (hold !== undefined && hold !== "ON" && hold !== "OFF") {
    throw new S3Error("InvalidArgument", "Legal Hold must be either of 'ON' or 'OFF'");
  }
  return {
    ...(hold === "ON" && { legalHold: true }),
    ...((mode !== undefined || until !== undefined) && { lock: parseRetention(mode, until, now) }),
  };
}

export const hasLockHeaders = (settings: ReadonlyMap<string, string>): boolean =>
  [...settings.keys()].some((name) => name.startsWith("x-amz-object-lock-"));

/** Throws AccessDenied if a version is under retention or legal hold. */
export function requireUnlocked(
  { properties: { lock, legalHold } }: StoredVersion,
  now: number,
  mayBypass: boolean,
): void {
  const retained = lock && lock.until > now && !(lock.mode === "GOVERNANCE" && mayBypass);
  if (!retained && !legalHold) return;
  throw new S3Error("AccessDenied", "Access Denied because object protected by object lock.");
}

function parseRetention(mode: string | undefined, until: string | undefined, now: number): NonNullable<Lock["lock"]> {
  if (mode === undefined || until === undefined) {
    throw new S3Error(
      "InvalidArgument",
      "x-amz-object-lock-retain-until-date and x-amz-object-lock-mode must both be supplied",
    );
  }
  if (mode !== "GOVERNANCE" && mode !== "COMPLIANCE") {
    throw new S3Error("InvalidArgument", "Unknown wormMode directive.");
  }
  const time = Date.parse(until);
  if (Number.isNaN(time)) {
    throw new S3Error("InvalidArgument", "The retain until date must be provided in ISO 8601 format");
  }
  if (time <= now) {
    throw new S3Error("InvalidArgument", "The retain until date must be in the future!");
  }
  return { mode, until: time };
}
