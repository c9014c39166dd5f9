/*
 * Does for an S3 at AWS_ENDPOINT_URL_S3 what the stack does on AWS: it creates the buckets and raises an event for each
 * upload.
 */

import { setTimeout as sleep } from "node:timers/promises";
import {
  CreateBucketCommand,
  DeleteObjectCommand,
  HeadBucketCommand,
  PutBucketVersioningCommand,
  S3Client,
  S3ServiceException,
} from "@aws-sdk/client-s3";
import { listAllVersions } from "#infra/buckets/list-versions.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import type { ExternalS3 } from "#schemas/runtime/external-s3.ts";
import type { OnCreated } from "../emulators/s3/event-notifier.ts";
import type { Buckets } from "../emulators/s3/storage/buckets.ts";
import { describeError, StartFailure } from "../errors.ts";

const pollMs = 500;
const retryMs = 10_000;

/** Prepares the buckets, and delivers their uploads until the result is disposed. */
export async function attachExternalS3(
  settings: ExternalS3,
  buckets: Buckets,
  onCreated: OnCreated,
): Promise<Disposable> {
  const client = new S3Client({ ...clientOptions(), ...settings });
  try {
    await createMissingBuckets(client, buckets);
  } catch (error) {
    client.destroy();
    const isRefused = error instanceof S3ServiceException && error.$metadata.httpStatusCode === 403;
    throw new StartFailure(
      isRefused
        ? "the S3 at AWS_ENDPOINT_URL_S3 refused access: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY to its keys"
        : `the S3 at AWS_ENDPOINT_URL_S3 cannot be used: ${describeError(error)}`,
    );
  }
  const stopped = new AbortController();
  const { name: Bucket, notifyPrefixes = [""] } = buckets.dossiers;
  for (const Prefix of notifyPrefixes) void deliverUploads(client, { Bucket, Prefix }, onCreated, stopped.signal);
  return {
    [Symbol.dispose]: () => {
      stopped.abort();
      client.destroy();
    },
  };
}

export async function createMissingBuckets(client: S3Client, buckets: Buckets): Promise<void> {
  for (const { name: Bucket, objectLock = false } of Object.values(buckets)) {
    try {
      await client.send(new HeadBucketCommand({ Bucket }));
    } catch (error) {
      if (!(error instanceof S3ServiceException && error.name === "NotFound")) throw error;
      await client.send(new CreateBucketCommand({ Bucket, ObjectLockEnabledForBucket: objectLock }));
    }
    // Object Lock brings versioning with it.
    if (objectLock) continue;
    const VersioningConfiguration = { Status: "Enabled" } as const;
    await client.send(new PutBucketVersioningCommand({ Bucket, VersioningConfiguration }));
  }
}

/**
 * Polls, because every S3 has its own way to notify. An upload is deleted once it is handled, so the prefix is a queue
 * that survives a restart, and needs no lifecycle.
 */
async function deliverUploads(
  client: S3Client,
  { Bucket, Prefix }: { readonly Bucket: string; readonly Prefix: string },
  onCreated: OnCreated,
  signal: AbortSignal,
): Promise<void> {
  const reportFailure = (error: unknown) => {
    if (!signal.aborted) console.error("delivering an upload's event failed; retrying", error);
    return retryMs;
  };
  // A failing upload waits by itself, so that it does not delay the others.
  const retryAt = new Map<string, number>();
  const deliverAll = async () => {
    const { versions } = await listAllVersions(client, { Bucket, Prefix });
    // S3 lists a key's newest version first.
    const oldestFirst = versions.toReversed().toSorted((a, b) => Number(a.LastModified) - Number(b.LastModified));
    for (const { Key = "", VersionId = "", Size = 0 } of oldestFirst) {
      if (signal.aborted || (retryAt.get(VersionId) ?? 0) > Date.now()) continue;
      try {
        await onCreated(Bucket, Key, VersionId, Size);
        await client.send(new DeleteObjectCommand({ Bucket, Key, VersionId }));
        retryAt.delete(VersionId);
      } catch (error) {
        retryAt.set(VersionId, Date.now() + reportFailure(error));
      }
    }
    return pollMs;
  };
  while (!signal.aborted) await sleep(await deliverAll().catch(reportFailure), undefined, { ref: false });
}
