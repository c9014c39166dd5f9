import { GetPublicKeyCommand, KMSClient, SignCommand } from "@aws-sdk/client-kms";
import { createHash } from "node:crypto";
import type { SigningKey } from "../../ports/decisions.ts";
import { calling } from "../aws-failure.ts";

/** Whoever keeps the organisation's key: it never sees the document, only a digest. */
export type Signer = {
  /** The public half, as SubjectPublicKeyInfo in DER. */
  readonly publicKey: () => Promise<Uint8Array>;
  /** RSASSA-PKCS1-v1_5 over a SHA-256 digest. */
  readonly sign: (digest: Uint8Array) => Promise<Uint8Array>;
  /** The organisation's certificate and those above it, in DER; without it a sample one is made. */
  readonly certificate?: () => Promise<readonly Uint8Array[]>;
};

/** Signs with a key that never leaves KMS; its public half is asked for once. */
export const kmsSigner = (
  keyId: string,
  certificate?: Signer["certificate"],
  client = new KMSClient({}),
): Signer => {
  let publicKey: Promise<Uint8Array> | undefined;
  const askForKey = async () => {
    const { PublicKey } = await client.send(new GetPublicKeyCommand({ KeyId: keyId }));
    if (!PublicKey) throw new TypeError("KMS answered without a public key");
    return PublicKey;
  };

  return {
    ...(certificate && { certificate }),

    publicKey: () => {
      publicKey ??= askForKey().catch((error: unknown) => {
        publicKey = undefined;
        throw error;
      });
      return publicKey;
    },

    sign: async (digest) => {
      const { Signature } = await client.send(
        new SignCommand({
          KeyId: keyId,
          Message: digest,
          MessageType: "DIGEST",
          SigningAlgorithm: "RSASSA_PKCS1_V1_5_SHA_256",
        }),
      );
      if (!Signature) throw new TypeError("KMS answered without a signature");
      return Signature;
    },
  };
};

/** The digest of a signing key's public half, as KMS gives it; nothing can be signed with this. */
export const kmsSigningKey = (keyId: string): SigningKey => {
  const signer = kmsSigner(keyId);
  return async () =>
    createHash("sha256")
      .update(await calling(signer.publicKey()))
      .digest("hex");
};
