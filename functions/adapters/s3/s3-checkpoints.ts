import { GetObjectCommand, type GetObjectCommandOutput, PutObjectCommand } from "@aws-sdk/client-s3";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { CheckpointStore } from "#functions/ports/audit.ts";
import type { StoredFileRef } from "#functions/ports/decisions.ts";
import { type LoadedCheckpoint, SignedCheckpoint } from "#schemas/audit/checkpoint.ts";
import { retentionSeconds } from "#schemas/catalogue/retention.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import type { RecordVerifier } from "../kms/kms-record-signing.ts";
import { createS3Client } from "./s3-client.ts";
import { listFirstVersions } from "./s3-versions.ts";

type Signing = {
  readonly sign: (record: object) => Promise<string>;
  readonly check: () => Promise<RecordVerifier>;
};

const Prefix = "checkpoints/";
/** S3 lists keys in ascending order, so numbers are subtracted from this to put the newest first. */
const maxNumber = 9_999_999_999;
const buildKey = (number: number) => `${Prefix}${String(maxNumber - number).padStart(10, "0")}.json`;
const parseNumber = (key: string) => maxNumber - Number.parseInt(key.slice(Prefix.length), 10);

/**
 * Creates the S3 checkpoint store in the decision bucket. Checkpoints are signed with their own key and protected by
 * Object Lock.
 */
export function s3Checkpoints(Bucket: string, { sign, check }: Signing): CheckpointStore {
  const client = createS3Client();

  const read = async ({ key, versionId }: StoredFileRef): Promise<LoadedCheckpoint> => {
    const { Body } = await callAws(client.send(new GetObjectCommand({ Bucket, Key: key, VersionId: versionId })));
    const { success, data } = SignedCheckpoint.safeParse(tryParseJson(await readText(Body)));
    const isAuthentic = success && (await check())(data.checkpoint, data.signature);
    return { number: parseNumber(key), checkpoint: isAuthentic ? data.checkpoint : undefined };
  };

  return {
    findLatest: async () => {
      // Skip any object without a valid signature.
      for await (const file of listFirstVersions(client, { Bucket, Prefix, MaxKeys: 2 })) {
        const { checkpoint } = await read(file);
        if (checkpoint) return checkpoint;
      }
      return undefined;
    },

    add: async (checkpoint) => {
      const signature = await sign(checkpoint);
      try {
        await client.send(
          new PutObjectCommand({
            Bucket,
            Key: buildKey(checkpoint.number),
            Body: JSON.stringify({ checkpoint, signature }),
            ContentType: "application/json",
            IfNoneMatch: "*",
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(addSeconds(checkpoint.at, retentionSeconds)),
          }),
        );
        return true;
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return false;
        throw mapAwsError(error);
      }
    },

    listAll: async () => {
      const files: StoredFileRef[] = [];
      for await (const file of listFirstVersions(client, { Bucket, Prefix })) files.push(file);
      return mapInBatches(files.reverse(), read);
    },
  };
}

const readText = async (body: GetObjectCommandOutput["Body"]): Promise<string> =>
  body ? callAws(body.transformToString()) : "";

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    reportHandledError(error, "Parse checkpoint");
    return undefined;
  }
}
