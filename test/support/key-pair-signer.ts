import { constants, privateEncrypt } from "node:crypto";
import type { DigestSigner } from "#functions/adapters/signature/kms-signer.ts";
import { anRsaKey, type KeyPair, type TestCertificate } from "./a-certificate.ts";

const sha256Bytes = 32;
const sha256Prefix = Buffer.from("3031300d060960864801650304020105000420", "hex");

/** Creates a `DigestSigner` from a local key pair. Like KMS, it signs digests only. */
export const keyPairSigner = (
  { publicKey, privateKey }: KeyPair = anRsaKey(),
  chain?: readonly TestCertificate[],
): DigestSigner => {
  const der = publicKey.export({ type: "spki", format: "der" });
  const padding = constants.RSA_PKCS1_PADDING;
  return {
    publicKey: () => Promise.resolve(new Uint8Array(der)),
    sign: (digest) => {
      if (digest.length !== sha256Bytes) return Promise.reject(new Error("The message is not a SHA-256 digest"));
      const signature = privateEncrypt({ key: privateKey, padding }, Buffer.concat([sha256Prefix, digest]));
      return Promise.resolve(new Uint8Array(signature));
    },
    ...(chain && { certificate: () => Promise.resolve(chain.map((each) => each.der)) }),
  };
};
