import {
  DecryptCommand,
  GenerateDataKeyPairWithoutPlaintextCommand,
  KMSClient,
} from "@aws-sdk/client-kms";
import {
  createDecipheriv,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
} from "node:crypto";
import type { Id } from "../../../schemas/primitives.ts";
import { Ballot, type RoundKey } from "../../../schemas/session.ts";
import { AgreedBallot } from "../../../schemas/ballots/written-opinion.ts";
import { IllegalMove, Unavailable } from "../../platform/pure/errors.ts";
import type { BallotKeys } from "../../ports/ballots.ts";
import { calling } from "../aws-failure.ts";
import type { EllipticCheck } from "./kms-elliptic-key.ts";
import { envelopeKey, envelopeParts } from "../crypto/seal-ballot.ts";
import { bearsStamp } from "./stamp-ballots.ts";

const contextOf = (sessionId: Id, round: number) => ({ session: sessionId, round: String(round) });

/** Part of the encryption context since data format 2, so a box with signed ballots cannot pass as an unsigned one. */
const withStamps = { ballots: "stamped" };

/** Keys of ballot boxes, made and unwrapped by KMS, each bound to its session and round. */
export const kmsBallotKeys = (
  KeyId: string,
  stampCheck: () => Promise<EllipticCheck>,
): BallotKeys => {
  const client = new KMSClient({});

  const unwrapped = async ({ wrappedKey }: RoundKey, EncryptionContext: Record<string, string>) => {
    const CiphertextBlob = Buffer.from(wrappedKey, "base64");
    const { Plaintext } = await calling(
      client.send(new DecryptCommand({ KeyId, CiphertextBlob, EncryptionContext })),
    );
    if (!Plaintext) throw new Unavailable("ballot key");
    return createPrivateKey({ key: Buffer.from(Plaintext), format: "der", type: "pkcs8" });
  };

  /** The private key of a round, and whether its box requires signed ballots (data format 2 and later). */
  const privateKeyOf = async (key: RoundKey, sessionId: Id) => {
    const context = contextOf(sessionId, key.round);
    const stamped = await unwrapped(key, { ...context, ...withStamps }).catch((error: unknown) => {
      if (error instanceof Error && error.name === "InvalidCiphertextException") return undefined;
      throw error;
    });
    return {
      privateKey: stamped ?? (await unwrapped(key, context)),
      stamped: stamped !== undefined,
    };
  };

  return {
    make: async (sessionId, round) => {
      const made = await calling(
        client.send(
          new GenerateDataKeyPairWithoutPlaintextCommand({
            KeyId,
            KeyPairSpec: "ECC_NIST_P256",
            EncryptionContext: { ...contextOf(sessionId, round), ...withStamps },
          }),
        ),
      );
      if (!made.PublicKey || !made.PrivateKeyCiphertextBlob) throw new Unavailable("ballot key");
      return {
        round,
        publicKey: Buffer.from(made.PublicKey).toString("base64"),
        wrappedKey: Buffer.from(made.PrivateKeyCiphertextBlob).toString("base64"),
      };
    },

    open: async (sealed, key, sessionId) => {
      const { privateKey, stamped } = await privateKeyOf(key, sessionId);
      const check = stamped ? await stampCheck() : undefined;
      // One that was copied in bears the stamp of another place, or lies here twice.
      const right = sealed.filter(
        (one, at) =>
          !check ||
          (bearsStamp(check, one) &&
            one.sessionId === sessionId &&
            one.round === key.round &&
            sealed.findIndex(({ id }) => id === one.id) === at),
      );
      return {
        ballots: right.map(({ envelope }) => Ballot.parse(opened(envelope, privateKey))),
        refused: sealed.length - right.length,
        stamped,
      };
    },

    unwrap: async (wrapped, key, sessionId) => {
      const { privateKey } = await privateKeyOf(key, sessionId);
      try {
        return AgreedBallot.parse(opened(wrapped, privateKey));
      } catch {
        return undefined; // Not what was written.
      }
    },
  };
};

/** Opens an envelope with a round's private key; throws when a single bit of it was altered. */
const opened = (envelope: string, privateKey: KeyObject): unknown => {
  const bytes = Buffer.from(envelope, "base64");
  const ephemeral = bytes.subarray(0, envelopeParts.publicKey);
  const sealed = bytes.subarray(envelopeParts.publicKey, -envelopeParts.tag);
  try {
    const theirs = createPublicKey({ key: ephemeral, format: "der", type: "spki" });
    const { key, nonce } = envelopeKey(
      diffieHellman({ privateKey, publicKey: theirs }),
      Buffer.from(ephemeral),
    );
    const decipher = createDecipheriv("aes-256-gcm", key, nonce);
    decipher.setAuthTag(bytes.subarray(-envelopeParts.tag));
    const content = Buffer.concat([decipher.update(sealed), decipher.final()]);
    return JSON.parse(content.toString("utf8"));
  } catch (error) {
    throw new IllegalMove("a sealed ballot was altered", { cause: error });
  }
};
