import { submissionKeyPrefix } from "#schemas/values/id-kind.ts";
import type { Caller } from "../../../access.ts";
import type { Authentication } from "../authenticate.ts";
import { S3Error } from "../s3-error.ts";
import type { S3Request } from "../s3-request.ts";
import { findBucket, type Buckets, findGrantPrefix, grantPrefixes } from "../storage/buckets.ts";
import type { ObjectStore } from "../storage/object-store.ts";
import type { Listing } from "../storage/version-index.ts";

/** The input of every S3 operation: the authenticated request, the buckets and the object store. */
export type OperationContext = Authentication & {
  readonly request: S3Request;
  /** The headers, plus `x-amz-` query parameters of a presigned URL, by lower-case name. */
  readonly settings: ReadonlyMap<string, string>;
  readonly buckets: Buckets;
  readonly store: ObjectStore;
  readonly listing: Listing;
  readonly now: () => number;
};

/** Merges a request's headers with the `x-amz-` headers that a presigned URL carries in its query. */
export const effectiveHeaders = ({ headers, query }: S3Request): ReadonlyMap<string, string> =>
  new Map([
    ...query.flatMap(([name, value]) => (/^x-amz-/i.test(name) ? [[name.toLowerCase(), value] as const] : [])),
    ...headers,
  ]);

type Verb = "read" | "write" | "delete";

/** Throws AccessDenied unless the caller has a grant for this verb on the key's prefix. */
export function requireGrant(
  buckets: Buckets,
  caller: Caller,
  { verb, bucket, key }: { readonly verb: Verb; readonly bucket: string; readonly key: string },
): void {
  if (caller.grants === "everything") return;
  const prefix = findGrantPrefix(buckets, bucket, key);
  if (prefix && caller.grants.files?.includes(`${verb} ${prefix}`)) return;

  const readsSubmission = verb === "read" && prefix === "dossiers" && key.startsWith(submissionKeyPrefix);
  if (readsSubmission && caller.grants.files?.includes("read submissions")) return;
  throw accessDenied(caller, verb);
}

/** Throws AccessDenied unless the caller may read at least one prefix of the bucket. */
export function requireBucketAccess(buckets: Buckets, caller: Caller, bucket: string): void {
  if (caller.grants === "everything") return;
  const bucketPrefixes = grantPrefixes.filter((prefix) => findGrantPrefix(buckets, bucket, `${prefix}/`) === prefix);
  const granted = caller.grants.files ?? [];
  if (granted.some((grant) => bucketPrefixes.some((prefix) => grant === `read ${prefix}`))) return;
  throw accessDenied(caller, "read");
}

/** Returns the named bucket, or throws NoSuchBucket. */
export function requireBucket(buckets: Buckets, name: string) {
  const bucket = findBucket(buckets, name);
  if (bucket) return bucket;
  throw new S3Error("NoSuchBucket", "The specified bucket does not exist", {
    details: { BucketName: name },
  });
}

const accessDenied = ({ name }: Caller, verb: Verb) =>
  new S3Error("AccessDenied", `${name} has no grant to ${verb} here`);
