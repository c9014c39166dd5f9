import {
  createCipheriv,
  createHash,
  createHmac,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hkdfSync,
} from "node:crypto";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Ballot } from "../../../schemas/session.ts";
import type { AgreedBallot } from "../../../schemas/ballots/written-opinion.ts";
import { InvalidInput } from "../../platform/pure/errors.ts";

/** Lengths of an envelope's parts: the ephemeral public key (SPKI of P-256), and GCM's tag. */
export const envelopeParts = { publicKey: 91, tag: 16 } as const;

/**
 * Bytes inside every envelope of a session: room for every answer, and for as much reason as one
 * ballot may hold. It depends on nothing else, so a size tells nothing.
 */
const contentSize = (candidates: number): number =>
  512 +
  96 * candidates +
  Math.min(3 * sessionRules.longestReason * candidates, sessionRules.reasonBytes);

/** Key and nonce of one envelope, from the secret that both sides can compute. */
export const envelopeKey = (secret: Buffer, ephemeral: Buffer) => {
  const bytes = Buffer.from(hkdfSync("sha256", secret, ephemeral, "suy-ton ballot", 44));
  return { key: bytes.subarray(0, 32), nonce: bytes.subarray(32) };
};

/** What is to be sealed, filled up to the size that all such things of a session have. */
export const padded = (content: unknown, candidates: number): Buffer => {
  const bytes = Buffer.from(JSON.stringify(content));
  const size = contentSize(candidates);
  if (bytes.length > size) throw new InvalidInput("ballot-too-long");
  return Buffer.concat([bytes, Buffer.alloc(size - bytes.length, " ")]);
};

/** Encrypts a ballot to a round's public key in constant size. */
export const sealBallot = (ballot: Ballot, publicKey: string, candidates: number): string =>
  sealFor(publicKey, padded(ballot, candidates));

/** Encrypts a ballot that waits, and whose it is, to the key of its round. */
export const wrapBallot = (agreed: AgreedBallot, publicKey: string): string =>
  sealFor(publicKey, Buffer.from(JSON.stringify(agreed)));

/** ECDH over P-256, HKDF, AES-256-GCM. */
const sealFor = (publicKey: string, content: Buffer): string => {
  const pair = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const ephemeral = pair.publicKey.export({ format: "der", type: "spki" });
  const theirs = createPublicKey({
    key: Buffer.from(publicKey, "base64"),
    format: "der",
    type: "spki",
  });
  const secret = diffieHellman({ privateKey: pair.privateKey, publicKey: theirs });
  const { key, nonce } = envelopeKey(secret, ephemeral);
  const cipher = createCipheriv("aes-256-gcm", key, nonce);
  const sealed = Buffer.concat([cipher.update(content), cipher.final()]);
  return Buffer.concat([ephemeral, sealed, cipher.getAuthTag()]).toString("base64");
};

const receiptLetters = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

/** Sixteen of thirty-two letters, computed from the 256 random bits of the link that cast the ballot. */
export const receiptOf = (sessionId: Id, round: number, token: string): string => {
  const bytes = createHmac("sha256", token).update(`receipt ${sessionId} ${round}`).digest();
  return Array.from({ length: 16 }, (_, at) =>
    receiptLetters.charAt((bytes[at] ?? 0) % receiptLetters.length),
  ).join("");
};

/**
 * Where the ballot of a receipt lies. A receipt holds eighty random bits, so from an id nobody finds
 * the receipt, nor from it the codes of the published entries.
 */
export const ballotId = (sessionId: Id, round: number, receipt: string): string =>
  createHash("sha256").update(`ballot ${sessionId} ${round} ${receipt}`).digest("base64url");

const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const codeLength = 10;

/** Ten letters that the owner of a receipt can compute, and nobody else can join to another. */
export const entryCode = (receipt: string, nominationId: Id): string => {
  const hash = createHash("sha256").update(`${receipt} ${nominationId}`).digest();
  const bits = [...hash].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  return Array.from({ length: codeLength }, (_, at) =>
    letters.charAt(Number.parseInt(bits.slice(at * 5, at * 5 + 5), 2)),
  ).join("");
};
