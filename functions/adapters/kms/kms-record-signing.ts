import { createHash, createPublicKey, type KeyObject, verify } from "node:crypto";
import { GetPublicKeyCommand, KMSClient, SignCommand } from "@aws-sdk/client-kms";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { callAws } from "../aws-errors.ts";

/** Signs an object's canonical JSON and returns the signature in base64. */
export type RecordSigner = (record: object) => Promise<string>;

/** Creates a record signer that uses an ECDSA P-256 key in KMS. */
export function kmsRecordSigner(KeyId: string): RecordSigner {
  const client = new KMSClient(clientOptions());
  return async (record) => {
    const { Signature } = await callAws(
      client.send(
        new SignCommand({
          KeyId,
          Message: hashRecord(record),
          MessageType: "RAW",
          SigningAlgorithm: "ECDSA_SHA_256",
        }),
      ),
    );
    if (!Signature) throw new Unavailable("KMS returned no signature");
    return Buffer.from(Signature).toString("base64");
  };
}

/** Returns whether a signature is valid for an object. */
export type RecordVerifier = (record: object, signature: string) => boolean;

/** A signer and verifier for stored records, to detect ones that this application did not write. */
export type RecordSigning = {
  readonly sign: RecordSigner;
  readonly check: () => Promise<RecordVerifier>;
};

/**
 * Creates a loader for the verifier of a KMS signing key. The public key is fetched once and cached; signatures are
 * verified locally.
 */
export function kmsRecordVerifierLoader(KeyId: string): () => Promise<RecordVerifier> {
  const client = new KMSClient(clientOptions());
  const loadVerifier = async (): Promise<RecordVerifier> => {
    const { PublicKey } = await callAws(client.send(new GetPublicKeyCommand({ KeyId })));
    if (!PublicKey) throw new Unavailable("KMS returned no public key");
    return createVerifier(createPublicKey({ key: Buffer.from(PublicKey), format: "der", type: "spki" }));
  };
  let cached: Promise<RecordVerifier> | undefined;
  return () =>
    (cached ??= loadVerifier().catch((error: unknown) => {
      cached = undefined;
      throw error;
    }));
}

const maxKeptSignatures = 1_000;

/** Every request presents its session or link again, so valid signatures are remembered. */
function createVerifier(key: KeyObject): RecordVerifier {
  const valid = new Set<string>();
  return (record, signature) => {
    const hash = hashRecord(record);
    const pair = `${hash.toString("base64")} ${signature}`;
    if (valid.has(pair)) return true;
    if (!verify("sha256", hash, key, Buffer.from(signature, "base64"))) return false;
    if (valid.size === maxKeptSignatures) valid.clear();
    valid.add(pair);
    return true;
  };
}

const hashRecord = (record: object): Buffer => createHash("sha256").update(canonicalJson(record)).digest();
