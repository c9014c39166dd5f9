import type { BucketPrefix } from "#functions/manifest.ts";

/** The Object Lock retention applied to a new version when the request sets none. */
type DefaultRetention = {
  readonly mode: "GOVERNANCE" | "COMPLIANCE";
  readonly days: number;
};

/** An emulated bucket's configuration. Versioning is always on. */
export type Bucket = {
  readonly name: string;
  /** Whether Object Lock is enabled. */
  readonly objectLock?: boolean;
  readonly retention?: DefaultRetention;
  /** The key prefixes that trigger object-created events; all keys if omitted. */
  readonly notifyPrefixes?: readonly string[];
  readonly lifecycle?: {
    readonly prefix: string;
    readonly currentDays: number;
    readonly noncurrentDays: number;
  };
};

/** The product's buckets: `dossiers` for uploads and checked files, `decisions` for issued decisions. */
export type Buckets = { readonly dossiers: Bucket; readonly decisions: Bucket };

export const findBucket = (buckets: Buckets, name: string): Bucket | undefined =>
  Object.values(buckets).find((bucket) => bucket.name === name);

const bucketByPrefix = {
  incoming: "dossiers",
  dossiers: "dossiers",
  decisions: "decisions",
  checkpoints: "decisions",
  casts: "decisions",
  passkeys: "decisions",
  numbers: "decisions",
  issued: "decisions",
  seal: "decisions",
} as const satisfies Record<BucketPrefix, keyof Buckets>;

/** Every key prefix that a manifest grant can name. */
export const grantPrefixes: readonly BucketPrefix[] = [
  "incoming",
  "dossiers",
  "decisions",
  "checkpoints",
  "casts",
  "passkeys",
  "numbers",
  "issued",
  "seal",
];

/** Returns the grant prefix that an object key or a list prefix falls under, if any. */
export function findGrantPrefix(buckets: Buckets, bucket: string, key: string): BucketPrefix | undefined {
  return grantPrefixes.find(
    (prefix) => buckets[bucketByPrefix[prefix]].name === bucket && key.startsWith(`${prefix}/`),
  );
}
