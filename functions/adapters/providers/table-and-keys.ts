import { once } from "#functions/platform/request-cache.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { dynamoWorkTable } from "../dynamodb/work-table.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner, type RecordSigning } from "../kms/kms-record-signing.ts";

export const workTable = once(() => dynamoWorkTable(readSetting("TABLE_NAME")));

export const accessVerifier = once(() => kmsRecordVerifierLoader(readSetting("ACCESS_KEY_ID")));

const accessSigner = once(() => kmsRecordSigner(readSetting("ACCESS_KEY_ID")));

export const accessSigning: RecordSigning = {
  sign: (record) => accessSigner()(record),
  check: () => accessVerifier()(),
};
