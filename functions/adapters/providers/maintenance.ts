import { provide } from "#functions/platform/inject.ts";
import { readSetting } from "#functions/platform/setting.ts";
import { dynamoDataFormat } from "../dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "../dynamodb/migrations/scan-table.ts";
import { dynamoPendingHeads } from "../dynamodb/nominations/dynamo-pending-heads.ts";
import { createRegistryImporter } from "../dynamodb/registry/load-registry-file.ts";
import { kmsRecordVerifierLoader, kmsRecordSigner } from "../kms/kms-record-signing.ts";
import { s3Checkpoints } from "../s3/s3-checkpoints.ts";
import { kmsKeyFingerprintLoader } from "../signature/kms-signer.ts";
import { systemClock } from "../system.ts";
import { signingKey } from "./signatures.ts";
import { workTable, accessSigning } from "./table-and-keys.ts";

/**
 * Provides the import of a registry data file. It is separate from `registry` because it recounts the reports' sums,
 * and so needs the schemas of nearly every record.
 */
export const importRegistryFile = provide("importRegistryFile", () =>
  createRegistryImporter(workTable(), systemClock, accessSigning),
);

export const dataFormat = provide("dataFormat", () =>
  dynamoDataFormat({
    table: workTable(),
    scanner: tableScanner(readSetting("TABLE_NAME")),
    clock: systemClock,
    access: accessSigning,
  }),
);

/** Provides the store of hash chain heads that await the next checkpoint. */
export const pendingHeads = provide("pendingHeads", () => dynamoPendingHeads(workTable()));

export const checkpoints = provide("checkpoints", () =>
  s3Checkpoints(readSetting("DECISION_BUCKET"), {
    sign: kmsRecordSigner(readSetting("CHECKPOINT_KEY_ID")),
    check: kmsRecordVerifierLoader(readSetting("CHECKPOINT_KEY_ID")),
  }),
);

export const auditKeyFingerprints = provide("auditKeyFingerprints", () => async () => ({
  decisions: await signingKey.get()(),
  stamps: await kmsKeyFingerprintLoader(readSetting("STAMP_KEY_ID"))(),
  checkpoints: await kmsKeyFingerprintLoader(readSetting("CHECKPOINT_KEY_ID"))(),
}));
