import type { BallotSigner } from "#functions/ports/votes/ballots.ts";
import type { EncryptedBallot } from "#schemas/ballots/ballot-box.ts";
import { type RecordVerifier, kmsRecordSigner } from "./kms-record-signing.ts";

/** Creates a ballot signer that uses the KMS key reserved for casting. */
export function kmsBallotSigner(keyId: string): BallotSigner {
  const sign = kmsRecordSigner(keyId);
  return async (ballot) => ({ ...ballot, stamp: await sign(signedFields(ballot)) });
}

export const hasValidBallotSignature = (verifySignature: RecordVerifier, ballot: EncryptedBallot): boolean =>
  ballot.stamp !== undefined && verifySignature(signedFields(ballot), ballot.stamp);

/** The signed fields: the envelope and its storage key. Nothing that reveals the voter, time or order. */
const signedFields = ({ sessionId, round, id, envelope }: EncryptedBallot) => ({
  sessionId,
  round,
  id,
  envelope,
});
