import { GetObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retentionSeconds } from "#schemas/catalogue/retention.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import { sha256Hex } from "../dynamodb/keys.ts";
import type { RecordSigning } from "../kms/kms-record-signing.ts";
import { createS3Client } from "./s3-client.ts";
import { listFirstVersions } from "./s3-versions.ts";

/** The S3 prefix for a set of marks, and the fields (`of`) that are signed with each. */
type MarkScope = { readonly folder: string; readonly of: object };

/** Permanent, signed records of a fact about a person, such as having voted in a round. */
export type LockedMarks = {
  readonly add: (scope: MarkScope, personId: string, at: Instant) => Promise<void>;
  /** Lists the ids of the people with a validly signed mark in the scope. */
  readonly listPersonIds: (scope: MarkScope) => Promise<readonly string[]>;
};

const StoredMark = z.object({ personId: z.string(), stamp: z.string() });

/** Creates the S3 store of permanent marks about people. Each is signed, written once and protected by Object Lock. */
export function s3LockedMarks(Bucket: string, { sign, check }: RecordSigning): LockedMarks {
  const client = createS3Client();

  return {
    add: async ({ folder, of }, personId, at) => {
      const mark = { personId, stamp: await sign({ ...of, personId }) };
      try {
        await client.send(
          new PutObjectCommand({
            Bucket,
            Key: `${folder}${sha256Hex(personId)}.json`,
            Body: JSON.stringify(mark),
            ContentType: "application/json",
            IfNoneMatch: "*",
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(addSeconds(at, retentionSeconds)),
          }),
        );
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return;
        throw mapAwsError(error);
      }
    },

    listPersonIds: async ({ folder: Prefix, of }) => {
      const files = [];
      for await (const file of listFirstVersions(client, { Bucket, Prefix })) files.push(file);
      const verifySignature = files.length === 0 ? undefined : await check();
      const personIds = await mapInBatches(files, async ({ key, versionId }) => {
        const { Body } = await callAws(client.send(new GetObjectCommand({ Bucket, Key: key, VersionId: versionId })));
        const { data } = StoredMark.safeParse(JSON.parse(Body ? await callAws(Body.transformToString()) : "{}"));
        const { personId = "", stamp: signature = "" } = data ?? {};
        return verifySignature?.({ ...of, personId }, signature) ? [personId] : [];
      });
      return personIds.flat();
    },
  };
}
