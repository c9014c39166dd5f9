import type { SealedBallot } from "../../../schemas/ballots/ballot-box.ts";
import type { BallotStamper } from "../../ports/ballots.ts";
import { type EllipticCheck, kmsEllipticSigner } from "./kms-elliptic-key.ts";

/** Stamps ballots with a key that KMS keeps for casting alone. */
export const kmsBallotStamper = (keyId: string): BallotStamper => {
  const sign = kmsEllipticSigner(keyId);
  return async (ballot) => ({ ...ballot, stamp: await sign(stamped(ballot)) });
};

/** Whether a ballot bears its stamp. */
export const bearsStamp = (check: EllipticCheck, ballot: SealedBallot): boolean =>
  ballot.stamp !== undefined && check(stamped(ballot), ballot.stamp);

/** The envelope, its place, and nothing that tells of voter, time or order. */
const stamped = ({ sessionId, round, id, envelope }: SealedBallot) => ({
  sessionId,
  round,
  id,
  envelope,
});
