import { GetPublicKeyCommand, KMSClient, SignCommand } from "@aws-sdk/client-kms";
import { createHash, createPublicKey, verify } from "node:crypto";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { Unavailable } from "../../platform/pure/errors.ts";
import { calling } from "../aws-failure.ts";

/** Signs a thing; answers in base 64. */
export type EllipticSigner = (thing: object) => Promise<string>;

/** Signs things with a key over P-256 that KMS keeps. */
export const kmsEllipticSigner = (KeyId: string): EllipticSigner => {
  const client = new KMSClient({});
  return async (thing) => {
    const { Signature } = await calling(
      client.send(
        new SignCommand({
          KeyId,
          Message: signedBytes(thing),
          MessageType: "RAW",
          SigningAlgorithm: "ECDSA_SHA_256",
        }),
      ),
    );
    if (!Signature) throw new Unavailable("signature");
    return Buffer.from(Signature).toString("base64");
  };
};

/** Whether a thing was signed with a key. */
export type EllipticCheck = (thing: object, signature: string) => boolean;

/** Tells what such a key has signed from what it has not; its public half is asked for once. */
export const kmsEllipticCheck = (KeyId: string): (() => Promise<EllipticCheck>) => {
  const client = new KMSClient({});
  const ask = async (): Promise<EllipticCheck> => {
    const { PublicKey } = await calling(client.send(new GetPublicKeyCommand({ KeyId })));
    if (!PublicKey) throw new Unavailable("public key");
    const key = createPublicKey({ key: Buffer.from(PublicKey), format: "der", type: "spki" });
    return (thing, signature) =>
      verify("sha256", signedBytes(thing), key, Buffer.from(signature, "base64"));
  };
  let asked: Promise<EllipticCheck> | undefined;
  return () =>
    (asked ??= ask().catch((error: unknown) => {
      asked = undefined;
      throw error;
    }));
};

const signedBytes = (thing: object): Uint8Array =>
  createHash("sha256").update(canonical(thing)).digest();
