import * as z from "zod";
import { Digest } from "../primitives.ts";

/** Root certificates in DER. A chain whose roots are absent is not checked. */
export const TrustedRoots = z.object({
  signer: z.array(z.base64()).optional(),
  timestamp: z.array(z.base64()).optional(),
});
export type TrustedRoots = z.infer<typeof TrustedRoots>;

/** Keeps an archived file valid after its signing key or its root is replaced. */
export const FileReceipt = z.object({ sha256: Digest, roots: TrustedRoots });
export type FileReceipt = z.infer<typeof FileReceipt>;

export const ReviewKeysInput = z.object({
  /** The fingerprint of the key whose archived files get receipts. */
  accept: z.union([Digest, z.literal("current")]).optional(),
});
export type ReviewKeysInput = z.infer<typeof ReviewKeysInput>;

export const ReviewKeysOutput = z.object({
  acceptedFiles: z.int(),
  /** The keys, other than the current one, that signed a file without a receipt. */
  unknownKeys: z.array(
    z.object({
      fingerprint: Digest,
      name: z.string(),
      files: z.array(z.object({ decision: z.string(), sha256: Digest, isInCheckpoint: z.boolean() })),
    }),
  ),
});
export type ReviewKeysOutput = z.infer<typeof ReviewKeysOutput>;
