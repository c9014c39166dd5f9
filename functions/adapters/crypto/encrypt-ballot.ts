import {
  createCipheriv,
  createHash,
  createHmac,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
} from "node:crypto";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import type { Ballot } from "#schemas/ballots/ballot.ts";
import type { AgreedBallot } from "#schemas/ballots/written-opinion.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Id } from "#schemas/primitives.ts";

/** Byte lengths of an envelope's fixed parts: the ephemeral public key (P-256 SPKI) and the GCM authentication tag. */
export const envelopePartBytes = { publicKey: 91, tag: 16 } as const;

/**
 * Plaintext size in bytes of every ballot in a session: enough for all answers and the longest allowed reasons. It
 * depends only on the number of candidates, so the size reveals nothing.
 */
const paddedSizeBytes = (candidates: number): number =>
  512 + 96 * candidates + Math.min(3 * sessionRules.maxReasonLength * candidates, sessionRules.maxTotalReasonBytes);

/** Derives an envelope's AES key and nonce from the ECDH shared secret. */
export function deriveEnvelopeKey(secret: Buffer, ephemeral: Buffer) {
  const bytes = Buffer.from(hkdfSync("sha256", secret, ephemeral, "suy-ton ballot", 44));
  return { key: bytes.subarray(0, 32), nonce: bytes.subarray(32) };
}

/**
 * Serialises content as JSON and pads it to the session's fixed ballot size. Throws `InvalidInput` if it is too long.
 */
export function padToBallotSize(content: unknown, candidates: number): Buffer {
  const bytes = Buffer.from(JSON.stringify(content));
  const size = paddedSizeBytes(candidates);
  if (bytes.length > size) throw new InvalidInput(`The ballot exceeds the fixed size of ${size} bytes`);
  return Buffer.concat([bytes, Buffer.alloc(size - bytes.length, " ")]);
}

/** Encrypts a ballot with the round's public key, padded to a fixed size. */
export const encryptBallot = (ballot: Ballot, publicKey: string, candidates: number): string =>
  encryptEnvelope(publicKey, padToBallotSize(ballot, candidates));

/** Encrypts a ballot that is held until closing, together with its member's identity, with the round's public key. */
export const encryptPendingBallot = (agreed: AgreedBallot, publicKey: string): string =>
  encryptEnvelope(publicKey, Buffer.from(JSON.stringify(agreed)));

/** Encrypts with ECDH over P-256, HKDF and AES-256-GCM. */
function encryptEnvelope(publicKey: string, content: Buffer): string {
  const pair = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const ephemeral = pair.publicKey.export({ format: "der", type: "spki" });
  const roundKey = createPublicKey({
    key: Buffer.from(publicKey, "base64"),
    format: "der",
    type: "spki",
  });
  const secret = diffieHellman({ privateKey: pair.privateKey, publicKey: roundKey });
  const { key, nonce } = deriveEnvelopeKey(secret, ephemeral);
  const cipher = createCipheriv("aes-256-gcm", key, nonce);
  const ciphertext = Buffer.concat([cipher.update(content), cipher.final()]);
  return Buffer.concat([ephemeral, ciphertext, cipher.getAuthTag()]).toString("base64");
}

const receiptAlphabet = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

/** Derives a 16-character receipt (32-character alphabet) from the voting link's token and a random seed. */
export function deriveReceipt(sessionId: Id, round: number, token: string, seed: string): string {
  const bytes = createHmac("sha256", token).update(`receipt ${sessionId} ${round} ${seed}`).digest();
  return Array.from({ length: 16 }, (_, index) =>
    receiptAlphabet.charAt((bytes[index] ?? 0) % receiptAlphabet.length),
  ).join("");
}

/**
 * Derives a ballot's storage id from its receipt. A receipt has 80 random bits, so the id reveals neither the receipt
 * nor its published entry codes.
 */
export const deriveBallotId = (sessionId: Id, round: number, receipt: string): string =>
  createHash("sha256").update(`ballot ${sessionId} ${round} ${receipt}`).digest("base64url");

const base32Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const codeLength = 10;

/**
 * Derives the 10-character code of one published vote. Codes of the same ballot cannot be linked without the receipt.
 */
export function deriveEntryCode(receipt: string, nominationId: Id): string {
  const hash = createHash("sha256").update(`${receipt} ${nominationId}`).digest();
  const bits = [...hash].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return Array.from({ length: codeLength }, (_, index) =>
    base32Alphabet.charAt(Number.parseInt(bits.slice(index * 5, index * 5 + 5), 2)),
  ).join("");
}
