import { createHash, randomUUID } from "node:crypto";
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { crc32 } from "node:zlib";
import { S3Error } from "../s3-error.ts";

/** An upload that is flushed to disk but not yet committed as an object. */
export type StagedUpload = {
  readonly path: string;
  readonly size: number;
  /** Hex. Also the name of the stored file. */
  readonly sha256: string;
  /** Hex. Used as the ETag. */
  readonly md5: string;
  /** Base64, as in S3's headers. */
  readonly crc32: string;
};

/** A size limit for an upload, and the error to throw when it is exceeded. */
export type SizeLimit = { readonly bytes: number; readonly exceeded: (size: number) => Error };

/** S3's size limit for a single upload request. */
export const maxObjectBytes = 5 * 1024 ** 3;

/** Streams bytes to a new file, hashing them, and flushes it. Removes the file on any failure. */
export async function stageFile(folder: string, bytes: AsyncIterable<Buffer>, limit: SizeLimit): Promise<StagedUpload> {
  const path = join(folder, randomUUID());
  const file = await open(path, "wx");
  const digests = { sha256: createHash("sha256"), md5: createHash("md5"), crc32: 0 };
  let size = 0;
  try {
    for await (const piece of bytes) {
      size += piece.length;
      if (size > limit.bytes) throw limit.exceeded(size);
      digests.sha256.update(piece);
      digests.md5.update(piece);
      digests.crc32 = crc32(piece, digests.crc32);
      await file.writeFile(piece);
    }
    await file.sync();
    await file.close();
  } catch (error) {
    await file.close().catch(() => undefined);
    await rm(path, { force: true });
    throw error;
  }
  return {
    path,
    size,
    sha256: digests.sha256.digest("hex"),
    md5: digests.md5.digest("hex"),
    crc32: bigEndian(digests.crc32).toString("base64"),
  };
}

function bigEndian(value: number) {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

export type StoreFolders = {
  readonly index: string;
  readonly objects: string;
  readonly staging: string;
  /** The path of the content with this digest. Object keys are never used as paths. */
  readonly contentPath: (sha256: string) => string;
};

/** Creates the object store's folders and deletes uploads that a crash interrupted. */
export function prepareStoreFolders(folder: string): StoreFolders {
  const objects = join(folder, "objects");
  const staging = join(folder, "staging");
  rmSync(staging, { recursive: true, force: true });
  for (const path of [objects, staging]) mkdirSync(path, { recursive: true });
  return {
    index: join(folder, "index.sqlite"),
    objects,
    staging,
    contentPath: (sha256) => join(objects, sha256),
  };
}

/** Deletes files that no version refers to, left by a crash between a file operation and its index update. */
export function removeOrphanedFiles({ objects, contentPath }: StoreFolders, database: DatabaseSync): void {
  const known = new Set(
    database
      .prepare("SELECT DISTINCT sha256 FROM versions WHERE sha256 IS NOT NULL")
      .all()
      .map((row) => row["sha256"]),
  );
  for (const name of readdirSync(objects)) if (!known.has(name)) rmSync(contentPath(name));
}

const digestBytes = { crc32: 4, sha256: 32 } as const;

type ChecksumAlgorithm = keyof typeof digestBytes;

export type ClientChecksum = { readonly algorithm: ChecksumAlgorithm; readonly value: string };

const checksumPrefix = "x-amz-checksum-";
const nonChecksumSuffixes = new Set(["algorithm", "mode", "type"]);

/**
 * Parses the `x-amz-checksum-*` value from headers, form fields or trailers. Returns undefined if there is none, and
 * throws if there are several.
 */
export function parseClientChecksum(
  names: Iterable<string>,
  valueOf: (name: string) => string | undefined,
): ClientChecksum | undefined {
  const found = [...new Set(names)].filter(
    (name) => name.startsWith(checksumPrefix) && !nonChecksumSuffixes.has(name.slice(checksumPrefix.length)),
  );
  const [name] = found;
  if (name === undefined) return undefined;
  if (found.length > 1) {
    throw new S3Error("InvalidRequest", "Expecting a single x-amz-checksum- header");
  }
  const algorithm = parseChecksumAlgorithm(name.slice(checksumPrefix.length));
  const value = valueOf(name) ?? "";
  if (decodeStrictBase64(value)?.length !== digestBytes[algorithm]) {
    throw new S3Error("InvalidRequest", `Value for ${name} header is invalid.`);
  }
  return { algorithm, value };
}

/** Parses a checksum algorithm name, ignoring case. Throws unless it is CRC32 or SHA256. */
export function parseChecksumAlgorithm(name: string): ChecksumAlgorithm {
  const lower = name.toLowerCase();
  if (lower === "crc32" || lower === "sha256") return lower;
  throw new S3Error("NotImplemented", "This store verifies CRC32 and SHA256 checksums only");
}

export const checksumOf = (
  { crc32, sha256 }: Pick<StagedUpload, "crc32" | "sha256">,
  algorithm: ChecksumAlgorithm,
): string => (algorithm === "crc32" ? crc32 : Buffer.from(sha256, "hex").toString("base64"));

/** Throws BadDigest if the upload does not match the client's checksum. */
export function verifyChecksum(staged: StagedUpload, checksum: ClientChecksum | undefined): void {
  if (!checksum || checksumOf(staged, checksum.algorithm) === checksum.value) return;
  throw new S3Error(
    "BadDigest",
    `The ${checksum.algorithm.toUpperCase()} you specified did not match the calculated checksum.`,
  );
}

/** Throws if the upload does not match the Content-MD5 header. */
export function verifyMd5(staged: StagedUpload, contentMd5: string | undefined): void {
  if (contentMd5 === undefined) return;
  const expected = decodeStrictBase64(contentMd5);
  if (expected?.length !== 16) {
    throw new S3Error("InvalidDigest", "The Content-MD5 you specified was invalid.");
  }
  if (expected.toString("hex") !== staged.md5) {
    throw new S3Error("BadDigest", "The Content-MD5 you specified did not match what we received.");
  }
}

function decodeStrictBase64(base64: string) {
  const bytes = Buffer.from(base64, "base64");
  return bytes.toString("base64") === base64 ? bytes : undefined;
}
