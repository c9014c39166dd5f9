import { provide } from "#functions/platform/inject.ts";
import { once } from "#functions/platform/request-cache.ts";
import { readSetting } from "#functions/platform/setting.ts";
import {
  deriveBallotId,
  deriveEntryCode,
  deriveReceipt,
  encryptBallot,
  encryptPendingBallot,
} from "../crypto/encrypt-ballot.ts";
import { transcriptionEncryptor } from "../crypto/encrypt-transcription.ts";
import { openBallotTable } from "../dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "../dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoLastCheck } from "../dynamodb/ballots/dynamo-last-check.ts";
import { dynamoSeating } from "../dynamodb/ballots/dynamo-seating.ts";
import { kmsBallotKeys } from "../kms/kms-ballot-keys.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "../kms/kms-record-signing.ts";
import { kmsKeyProbe } from "../kms/probe-keys.ts";
import { kmsBallotSigner } from "../kms/sign-ballots.ts";
import { s3ParticipationLog } from "../s3/s3-participation-log.ts";

const ballotTable = once(() => openBallotTable(readSetting("BALLOT_TABLE_NAME")));

export const ballotBoxes = provide("ballotBoxes", () => dynamoBallotBoxes(ballotTable(), readSetting("TABLE_NAME")));

/** Provides the store of voters' deputies and successors. */
export const seating = provide("seating", () => dynamoSeating(ballotTable(), readSetting("TABLE_NAME")));

/** Provides ballot encryption and the derivation of receipts. */
export const ballotEncryptor = provide("ballotEncryptor", () => ({
  encrypt: encryptBallot,
  deriveReceipt,
  encryptPending: encryptPendingBallot,
  deriveBallotId,
  deriveEntryCode,
}));

/** Provides encryption for transcriptions of scanned written opinions. */
export const opinionEncryptor = provide("opinionEncryptor", () => transcriptionEncryptor);

/** Provides the KMS-backed service that generates round keys and decrypts ballots. */
export const ballotKeys = provide("ballotKeys", () =>
  kmsBallotKeys(readSetting("BALLOT_KEY_ID"), () => ballotVerifier()()),
);

const ballotVerifier = once(() => kmsRecordVerifierLoader(readSetting("STAMP_KEY_ID")));

export const signBallot = provide("signBallot", () => kmsBallotSigner(readSetting("STAMP_KEY_ID")));

/** Provides the write-once log of who voted. */
export const participationLog = provide("participationLog", () =>
  s3ParticipationLog(readSetting("DECISION_BUCKET"), {
    sign: kmsRecordSigner(readSetting("STAMP_KEY_ID")),
    check: kmsRecordVerifierLoader(readSetting("STAMP_KEY_ID")),
  }),
);

/** Provides the time of the last check, which reveals a restored work table. */
export const lastCheck = provide("lastCheck", () => dynamoLastCheck(ballotTable()));

/** Provides the check that the keys which a ballot needs can be used. */
export const probeVotingKeys = provide("probeVotingKeys", () =>
  kmsKeyProbe([readSetting("STAMP_KEY_ID"), readSetting("ACCESS_KEY_ID")]),
);
