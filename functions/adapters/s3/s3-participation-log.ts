import type { ParticipationLog } from "#functions/ports/votes/ballots.ts";
import type { Id } from "#schemas/primitives.ts";
import type { RecordSigning } from "../kms/kms-record-signing.ts";
import { s3LockedMarks } from "./s3-locked-marks.ts";

/** Creates the write-once S3 log of who voted. Each record is signed with the ballot signing key. */
export function s3ParticipationLog(bucket: string, signing: RecordSigning): ParticipationLog {
  const marks = s3LockedMarks(bucket, signing);
  const roundScope = (sessionId: Id, round: number) => ({
    folder: `casts/${sessionId}/${round}/`,
    of: { sessionId, round },
  });
  return {
    add: (sessionId, round, personId, at) => marks.add(roundScope(sessionId, round), personId, at),
    listVoterIds: (sessionId, round) => marks.listPersonIds(roundScope(sessionId, round)),
  };
}
