import { GetObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import type { StoredFileRef } from "#functions/ports/decisions.ts";
import type { Clock } from "#functions/ports/system.ts";
import { retentionSeconds } from "#schemas/catalogue/retention.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import { createS3Client } from "./s3-client.ts";
import { listFirstVersions } from "./s3-versions.ts";

/** Small write-once objects. Readers see the first version of a key, whatever happens later. */
export type LockedTexts = {
  readonly putIfAbsent: (key: string, text: string) => Promise<void>;
  readonly find: (key: string) => Promise<string | undefined>;
  readonly listKeys: (prefix: string) => Promise<string[]>;
};

/** Creates a store of texts that are written conditionally and protected by Object Lock. */
export function s3LockedTexts(Bucket: string, clock: Clock): LockedTexts {
  const client = createS3Client();
  const list = async (Prefix: string): Promise<StoredFileRef[]> => {
    const files: StoredFileRef[] = [];
    for await (const file of listFirstVersions(client, { Bucket, Prefix })) files.push(file);
    return files;
  };

  return {
    putIfAbsent: async (Key, Body) => {
      try {
        await client.send(
          new PutObjectCommand({
            Bucket,
            Key,
            Body,
            ContentType: "application/json",
            IfNoneMatch: "*",
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(addSeconds(clock.now(), retentionSeconds)),
          }),
        );
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return;
        throw mapAwsError(error);
      }
    },
    find: async (Key) => {
      const file = (await list(Key)).find(({ key }) => key === Key);
      if (!file) return undefined;
      const command = new GetObjectCommand({ Bucket, Key, VersionId: file.versionId });
      return (await callAws(client.send(command))).Body?.transformToString();
    },
    listKeys: async (prefix) => (await list(prefix)).map(({ key }) => key),
  };
}
