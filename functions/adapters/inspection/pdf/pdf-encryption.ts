import { createCipheriv, createDecipheriv, createHash } from "node:crypto";
import type { PdfDecryptor } from "./pdf-objects.ts";
import { hasDictName, getDictInteger, type PdfDictionary, type PdfValue, getDictValue } from "./pdf-reader.ts";

// This file implements the standard security handler of ISO 32000-2, section 7.6.4, for the empty user password only.
// pdf-lib does not export its handler, and its parser cannot enforce our limits.

const emptyPassword = Buffer.from("28bf4e5e4e758a4164004e56fffa01082e2e00b6d0683e802f0ca9fe6453697a", "hex");

/**
 * Creates the decryptor for a PDF that is encrypted with the empty password. Returns undefined if a password is
 * required.
 */
export function createEmptyPasswordDecryptor(encryption: PdfValue, trailer: PdfDictionary): PdfDecryptor | undefined {
  if (encryption.kind !== "dictionary" || !hasDictName(encryption, "Filter", "Standard")) return undefined;

  const revision = getDictInteger(encryption, "R") ?? 0;
  const ids = getDictValue(trailer, "ID");
  const fileId = toBytes(ids?.kind === "array" ? ids.items[0] : undefined);
  const key = revision >= 5 ? deriveAes256Key(encryption, revision) : deriveMd5Key(encryption, revision, fileId);
  if (!key) return undefined;

  const methods = {
    stream: getCipherMethod(encryption, "StmF"),
    string: getCipherMethod(encryption, "StrF"),
  };
  return (kind, data, { number, generation }) => {
    const method = methods[kind];
    if (method === "None") return data;
    if (method === "AESV3") return decryptAes(key, data);
    const salt = Buffer.from([number, number >> 8, number >> 16, generation, generation >> 8]);
    const suffix = Buffer.from(method === "AESV2" ? "sAlT" : "");
    const objectKey = hash("md5", key, salt, suffix).subarray(0, key.length + 5);
    return method === "AESV2" ? decryptAes(objectKey, data) : rc4(objectKey, data);
  };
}

const toBytes = (value: PdfValue | undefined): Buffer =>
  Buffer.from(value?.kind === "string" ? value.text : "", "latin1");

const hash = (algorithm: string, ...parts: readonly Buffer[]): Buffer =>
  createHash(algorithm).update(Buffer.concat(parts)).digest();

/** Returns the cipher for streams or strings: `V2` (RC4), `AESV2`, `AESV3` or `None`. */
function getCipherMethod(encryption: PdfDictionary, entry: "StmF" | "StrF"): string {
  if ((getDictInteger(encryption, "V") ?? 0) < 4) return "V2";
  const name = getDictValue(encryption, entry);
  const filters = getDictValue(encryption, "CF");
  const filter = filters?.kind === "dictionary" && name?.kind === "name" ? getDictValue(filters, name.text) : undefined;
  const method = filter?.kind === "dictionary" ? getDictValue(filter, "CFM") : undefined;
  return method?.kind === "name" ? method.text : "None";
}

/** Revisions 2 to 4: algorithm 2 derives the key, algorithms 4 and 5 verify it. */
function deriveMd5Key(encryption: PdfDictionary, revision: number, fileId: Buffer): Buffer | undefined {
  const bits = getKeyBits(encryption, revision);
  if (bits < 40 || bits > 128) return undefined;

  const permissions = Buffer.alloc(4);
  permissions.writeUInt32LE((getDictInteger(encryption, "P") ?? 0) >>> 0);
  const metadata = getDictValue(encryption, "EncryptMetadata");
  const hasPlainMetadata = revision === 4 && metadata?.kind === "word" && metadata.text === "false";
  const marker = Buffer.alloc(hasPlainMetadata ? 4 : 0, 0xff);
  const owner = toBytes(getDictValue(encryption, "O")).subarray(0, 32);

  let key = hash("md5", emptyPassword, owner, permissions, fileId, marker).subarray(0, bits / 8);
  if (revision >= 3) for (let round = 0; round < 50; round += 1) key = hash("md5", key).subarray(0, bits / 8);

  const user = toBytes(getDictValue(encryption, "U"));
  return matchesUserEntry(key, user, revision, fileId) ? key : undefined;
}

function getKeyBits(encryption: PdfDictionary, revision: number): number {
  if (revision === 4) return 128;
  if (revision === 3) return getDictInteger(encryption, "Length") ?? 40;
  return 40;
}

function matchesUserEntry(key: Buffer, user: Buffer, revision: number, fileId: Buffer): boolean {
  if (revision < 3) return rc4(key, emptyPassword).equals(user.subarray(0, 32));

  let expected = hash("md5", emptyPassword, fileId);
  for (let round = 0; round < 20; round += 1) {
    const roundKey = key.map((byte) => byte ^ round);
    expected = rc4(roundKey, expected);
  }
  return expected.equals(user.subarray(0, 16));
}

/** Revisions 5 and 6: algorithm 2.A. */
function deriveAes256Key(encryption: PdfDictionary, revision: number): Buffer | undefined {
  const user = toBytes(getDictValue(encryption, "U"));
  const wrapped = toBytes(getDictValue(encryption, "UE")).subarray(0, 32);
  const derive = (salt: Buffer) => (revision === 5 ? hash("sha256", salt) : hardenedHash(salt));
  if (wrapped.length < 32 || !derive(user.subarray(32, 40)).equals(user.subarray(0, 32))) return undefined;
  return createDecipheriv("aes-256-cbc", derive(user.subarray(40, 48)), Buffer.alloc(16))
    .setAutoPadding(false)
    .update(wrapped);
}

/** Algorithm 2.B. */
function hardenedHash(salt: Buffer): Buffer {
  let key = hash("sha256", salt);
  for (let round = 1; ; round += 1) {
    const encrypted = createCipheriv("aes-128-cbc", key.subarray(0, 16), key.subarray(16, 32))
      .setAutoPadding(false)
      .update(Buffer.alloc(key.length * 64, key));
    const remainder = encrypted.subarray(0, 16).reduce((sum, byte) => sum + byte, 0) % 3;
    key = hash(`sha${256 + 128 * remainder}`, encrypted);
    if (round >= 64 && (encrypted.at(-1) ?? 0) <= round - 32) return key.subarray(0, 32);
  }
}

/** Tolerates a partial last block and invalid padding, as PDF viewers do. */
function decryptAes(key: Buffer, data: Buffer): Buffer {
  if (data.length < 32) return Buffer.alloc(0);
  const plain = createDecipheriv(`aes-${key.length * 8}-cbc`, key, data.subarray(0, 16))
    .setAutoPadding(false)
    .update(data.subarray(16));
  const padding = plain.at(-1) ?? 0;
  return padding <= 16 ? plain.subarray(0, plain.length - padding) : plain;
}

/** OpenSSL 3 offers RC4 only in its legacy provider, which Node does not load. */
function rc4(key: Uint8Array, data: Buffer): Buffer {
  const state = Buffer.from(Array.from({ length: 256 }, (_, index) => index));
  const swap = (i: number, j: number): number => {
    const [a, b] = [state[i] ?? 0, state[j] ?? 0];
    state[i] = b;
    state[j] = a;
    return (a + b) & 0xff;
  };

  for (let i = 0, j = 0; i < 256; i += 1) {
    j = (j + (state[i] ?? 0) + (key[i % key.length] ?? 0)) & 0xff;
    swap(i, j);
  }

  const result = Buffer.alloc(data.length);
  for (let offset = 0, j = 0; offset < data.length; offset += 1) {
    const i = (offset + 1) & 0xff;
    j = (j + (state[i] ?? 0)) & 0xff;
    result[offset] = (data[offset] ?? 0) ^ (state[swap(i, j)] ?? 0);
  }
  return result;
}
