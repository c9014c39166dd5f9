import { createHash } from "node:crypto";
import { GetPublicKeyCommand, KMSClient, SignCommand } from "@aws-sdk/client-kms";
import type { SigningKeyFingerprintLoader } from "#functions/ports/decisions.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { callAws } from "../aws-errors.ts";

/** Signs with the organisation's RSA key. It receives only a digest, never the document. */
export type DigestSigner = {
  /** Returns the public key as a DER SubjectPublicKeyInfo. */
  readonly publicKey: () => Promise<Uint8Array>;
  /** Signs a SHA-256 digest with RSASSA-PKCS1-v1_5. */
  readonly sign: (digest: Uint8Array) => Promise<Uint8Array>;
  /** Returns the organisation's certificate chain, in DER. If omitted, a sample certificate is generated. */
  readonly certificate?: () => Promise<readonly Uint8Array[]>;
};

/** Creates a digest signer for an RSA key in KMS. The public key is fetched once and cached. */
export function kmsSigner(
  keyId: string,
  certificate?: DigestSigner["certificate"],
  client = new KMSClient(clientOptions()),
): DigestSigner {
  let publicKey: Promise<Uint8Array> | undefined;
  const fetchPublicKey = async () => {
    const { PublicKey } = await callAws(client.send(new GetPublicKeyCommand({ KeyId: keyId })));
    if (!PublicKey) throw new TypeError("KMS returned no public key");
    return PublicKey;
  };

  return {
    ...(certificate && { certificate }),

    publicKey: () => {
      publicKey ??= fetchPublicKey().catch((error: unknown) => {
        publicKey = undefined;
        throw error;
      });
      return publicKey;
    },

    sign: async (digest) => {
      const { Signature } = await callAws(
        client.send(
          new SignCommand({
            KeyId: keyId,
            Message: digest,
            MessageType: "DIGEST",
            SigningAlgorithm: "RSASSA_PKCS1_V1_5_SHA_256",
          }),
        ),
      );
      if (!Signature) throw new TypeError("KMS returned no signature");
      return Signature;
    },
  };
}

/** Creates a function that returns the SHA-256 fingerprint of a KMS key's public key. Needs no permission to sign. */
export function kmsKeyFingerprintLoader(keyId: string): SigningKeyFingerprintLoader {
  const signer = kmsSigner(keyId);
  return async () =>
    createHash("sha256")
      .update(await callAws(signer.publicKey()))
      .digest("hex");
}
