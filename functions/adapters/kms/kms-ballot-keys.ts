import { createDecipheriv, createPrivateKey, createPublicKey, diffieHellman, type KeyObject } from "node:crypto";
import { DecryptCommand, GenerateDataKeyPairWithoutPlaintextCommand, KMSClient } from "@aws-sdk/client-kms";
import { IllegalMove, Unavailable } from "#functions/platform/pure/errors.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { BallotKeys } from "#functions/ports/votes/ballots.ts";
import { Ballot } from "#schemas/ballots/ballot.ts";
import type { RoundKey } from "#schemas/ballots/round-key.ts";
import { AgreedBallot } from "#schemas/ballots/written-opinion.ts";
import type { Id } from "#schemas/primitives.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import { callAws } from "../aws-errors.ts";
import { deriveEnvelopeKey, envelopePartBytes } from "../crypto/encrypt-ballot.ts";
import type { RecordVerifier } from "./kms-record-signing.ts";
import { hasValidBallotSignature } from "./sign-ballots.ts";

const buildEncryptionContext = (sessionId: Id, round: number) => ({
  session: sessionId,
  round: String(round),
});

/** Part of the encryption context since data format 2, so a box with signed ballots cannot pass as an unsigned one. */
const signedBallotsContext = { ballots: "stamped" };

/**
 * Creates the ballot key service. KMS generates and decrypts each key pair, bound to its session and round by the
 * encryption context.
 */
export function kmsBallotKeys(KeyId: string, loadVerifier: () => Promise<RecordVerifier>): BallotKeys {
  const client = new KMSClient(clientOptions());

  const decryptPrivateKey = async ({ wrappedKey }: RoundKey, EncryptionContext: Record<string, string>) => {
    const CiphertextBlob = Buffer.from(wrappedKey, "base64");
    const { Plaintext } = await callAws(client.send(new DecryptCommand({ KeyId, CiphertextBlob, EncryptionContext })));
    if (!Plaintext) throw new Unavailable("KMS returned no plaintext for the ballot key");
    return createPrivateKey({ key: Buffer.from(Plaintext), format: "der", type: "pkcs8" });
  };

  /** The private key of a round, and whether its box requires signed ballots (data format 2 and later). */
  const loadPrivateKey = async (key: RoundKey, sessionId: Id) => {
    const context = buildEncryptionContext(sessionId, key.round);
    const signedRoundKey = await decryptPrivateKey(key, { ...context, ...signedBallotsContext }).catch(
      (error: unknown) => {
        if (error instanceof Error && error.name === "InvalidCiphertextException") return undefined;
        throw error;
      },
    );
    return {
      privateKey: signedRoundKey ?? (await decryptPrivateKey(key, context)),
      isSigned: signedRoundKey !== undefined,
    };
  };

  return {
    generate: async (sessionId, round) => {
      const keyPair = await callAws(
        client.send(
          new GenerateDataKeyPairWithoutPlaintextCommand({
            KeyId,
            KeyPairSpec: "ECC_NIST_P256",
            EncryptionContext: {
              ...buildEncryptionContext(sessionId, round),
              ...signedBallotsContext,
            },
          }),
        ),
      );
      if (!keyPair.PublicKey || !keyPair.PrivateKeyCiphertextBlob)
        throw new Unavailable(`KMS returned no key pair for session ${sessionId}, round ${round}`);
      return {
        round,
        publicKey: Buffer.from(keyPair.PublicKey).toString("base64"),
        wrappedKey: Buffer.from(keyPair.PrivateKeyCiphertextBlob).toString("base64"),
      };
    },

    decryptBallots: async (encrypted, key, sessionId) => {
      const { privateKey, isSigned } = await loadPrivateKey(key, sessionId);
      const verifySignature = isSigned ? await loadVerifier() : undefined;
      // A copied ballot is either signed for another box or a duplicate within this one.
      const validBallots = encrypted.filter(
        (ballot, index) =>
          !verifySignature ||
          (hasValidBallotSignature(verifySignature, ballot) &&
            ballot.sessionId === sessionId &&
            ballot.round === key.round &&
            encrypted.findIndex(({ id }) => id === ballot.id) === index),
      );
      return {
        ballots: validBallots.map(({ envelope }) => Ballot.parse(decryptEnvelope(envelope, privateKey))),
        refused: encrypted.length - validBallots.length,
        isSigned,
      };
    },

    decryptPending: async (wrapped, key, sessionId) => {
      const { privateKey } = await loadPrivateKey(key, sessionId);
      try {
        return AgreedBallot.parse(decryptEnvelope(wrapped, privateKey));
      } catch (error) {
        reportHandledError(error, "Decrypt ballot data");
        return undefined; // The ciphertext was tampered with.
      }
    },
  };
}

/** Decrypts an envelope with a round's private key. Throws `IllegalMove` if authentication fails. */
function decryptEnvelope(envelope: string, privateKey: KeyObject): unknown {
  const bytes = Buffer.from(envelope, "base64");
  const ephemeral = bytes.subarray(0, envelopePartBytes.publicKey);
  const ciphertext = bytes.subarray(envelopePartBytes.publicKey, -envelopePartBytes.tag);
  try {
    const ephemeralKey = createPublicKey({ key: ephemeral, format: "der", type: "spki" });
    const { key, nonce } = deriveEnvelopeKey(
      diffieHellman({ privateKey, publicKey: ephemeralKey }),
      Buffer.from(ephemeral),
    );
    const decipher = createDecipheriv("aes-256-gcm", key, nonce);
    decipher.setAuthTag(bytes.subarray(-envelopePartBytes.tag));
    const content = Buffer.concat([decipher.update(ciphertext), decipher.final()]);
    return JSON.parse(content.toString("utf8"));
  } catch (error) {
    throw new IllegalMove("Ballot could not be decrypted: its envelope was altered", {
      cause: error,
    });
  }
}
