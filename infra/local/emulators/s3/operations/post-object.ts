import { type Access, type Caller, operator } from "../../../access.ts";
import { expandFilename, parseMultipartForm } from "../multipart-form.ts";
import { S3Error } from "../s3-error.ts";
import { requireKeyLength } from "../s3-request.ts";
import { type S3Response, xmlResponse, xmlDocument } from "../s3-response.ts";
import { parseSigningTime, verifyFormSigner } from "../signature.ts";
import { parseClientChecksum, type StagedUpload, verifyChecksum, verifyMd5 } from "../storage/object-files.ts";
import { resolveObjectLock, requireHeaderText, parseObjectProperties } from "../storage/object-properties.ts";
import type { StoredVersion } from "../storage/version-index.ts";
import { etagOf } from "../storage/version-lookup.ts";
import { type OperationContext, requireBucket, requireGrant } from "./operation-context.ts";
import { parsePostPolicy, type PostPolicy, requirePolicy } from "./post-policy.ts";
import { writeResultHeaders } from "./write-objects.ts";

type PostContext = Omit<OperationContext, "caller" | "payload" | "settings"> & {
  readonly access: Access;
};

/** Implements POST Object: a browser upload authorized by a signed policy. */
export async function postObject({ request, access, buckets, store, now }: PostContext): Promise<S3Response> {
  if (!request.headers.has("content-length")) {
    throw new S3Error("MissingContentLength", "You must provide the Content-Length HTTP header.");
  }
  const form = await parseMultipartForm(request.body, request.headers.get("content-type") ?? "");
  const fields = expandFilename(form);
  const caller = verifyFormSigner(fields, access);
  requireLiveCredentials(caller, fields, now());
  const policy = parsePostPolicy(fields.get("policy") ?? "");
  const key = requireKey(fields);
  requireMatchingBucket(fields, request.bucket);
  requirePolicy(policy, new Map([...fields, ["bucket", request.bucket]]), now());
  requireGrant(buckets, caller, { verb: "write", bucket: request.bucket, key });
  const bucket = requireBucket(buckets, request.bucket);
  const written = parseObjectProperties(fields);
  const lock = resolveObjectLock(fields, bucket, now());
  const checksum = parseClientChecksum(fields.keys(), (name) => fields.get(name));

  const staged = await store.stage(form.file, {
    bytes: policy.maxBytes,
    exceeded: tooLarge(policy),
  });
  try {
    requireMinSize(staged, policy);
    verifyMd5(staged, fields.get("content-md5"));
    verifyChecksum(staged, checksum);
  } catch (error) {
    await store.discard(staged);
    throw error;
  }
  const properties = { ...written, ...lock, algorithm: checksum?.algorithm ?? "crc32" } as const;
  const record = store.commit({ bucket, key, properties, guard: () => undefined }, staged);
  return successResponse(fields, record, request.headers.get("host") ?? "");
}

/** The longest session of a role. On AWS, a function's credentials may end much sooner. */
const credentialsLifetimeMs = 12 * 3_600_000;

/**
 * A function signs with temporary credentials, and its form ends with them, whatever its policy says.
 * https://docs.aws.amazon.com/AmazonS3/latest/API/API_Error.html
 */
function requireLiveCredentials(caller: Caller, fields: ReadonlyMap<string, string>, nowMs: number): void {
  const signedAtMs = parseSigningTime(fields.get("x-amz-date") ?? "") ?? nowMs;
  if (caller.name !== operator && nowMs > signedAtMs + credentialsLifetimeMs)
    throw new S3Error("ExpiredToken", "The provided token has expired.");
}

function requireKey(fields: ReadonlyMap<string, string>) {
  const key = fields.get("key");
  if (key) {
    requireKeyLength(key);
    return key;
  }
  throw new S3Error(
    "InvalidArgument",
    "Bucket POST must contain a field named 'key'. If it is specified, please check the order of the fields.",
    { details: { ArgumentName: "key" } },
  );
}

function requireMatchingBucket(fields: ReadonlyMap<string, string>, bucket: string) {
  const formBucket = fields.get("bucket");
  if (formBucket === undefined || formBucket === bucket) return;
  throw new S3Error("AccessDenied", "The form names another bucket than it is sent to");
}

const tooLarge = (policy: PostPolicy) => (size: number) =>
  new S3Error("EntityTooLarge", "Your proposed upload exceeds the maximum allowed size", {
    details: { ProposedSize: size, MaxSizeAllowed: policy.maxBytes },
  });

function requireMinSize({ size }: StagedUpload, { minBytes }: PostPolicy) {
  if (size >= minBytes) return;
  throw new S3Error("EntityTooSmall", "Your proposed upload is smaller than the minimum allowed size", {
    details: { ProposedSize: size, MinSizeAllowed: minBytes },
  });
}

/** Builds the response that the form requests: a redirect, a status, or 204 by default. */
function successResponse(fields: ReadonlyMap<string, string>, record: StoredVersion, host: string): S3Response {
  const { bucket, key } = record;
  const path = [bucket, ...key.split("/")].map(encodeURIComponent).join("/");
  const location = requireHeaderText(`http://${host}/${path}`);
  const headers = { ...writeResultHeaders(record), location };

  const redirect = parseHttpUrl(fields.get("success_action_redirect") ?? fields.get("redirect"));
  if (redirect) {
    redirect.searchParams.append("bucket", bucket);
    redirect.searchParams.append("key", key);
    redirect.searchParams.append("etag", etagOf(record));
    return { status: 303, headers: { ...headers, location: redirect.href } };
  }
  const status = fields.get("success_action_status");
  if (status === "200") return { status: 200, headers };
  if (status !== "201") return { status: 204, headers };
  const document = xmlDocument([
    "PostResponse",
    [
      ["Location", location],
      ["Bucket", bucket],
      ["Key", key],
      ["ETag", etagOf(record)],
    ],
  ]);
  return xmlResponse(201, document, headers);
}

function parseHttpUrl(text: string | undefined) {
  const url = text === undefined ? null : URL.parse(text);
  return url?.protocol === "http:" || url?.protocol === "https:" ? url : undefined;
}
