import { ListObjectVersionsCommand, type ListObjectVersionsCommandOutput, type S3Client } from "@aws-sdk/client-s3";
import type { StoredFileRef } from "#functions/ports/decisions.ts";
import type { Instant } from "#schemas/primitives.ts";
import { callAws } from "../aws-errors.ts";

type ListOptions = {
  readonly Bucket: string;
  readonly Prefix: string;
  /** Versions per list request. */
  readonly MaxKeys?: number;
};

/**
 * Iterates over the first version of each S3 object under a prefix, in key order, ignoring later overwrites and delete
 * markers.
 */
export const listFirstVersions = async function* (
  client: S3Client,
  options: ListOptions,
): AsyncGenerator<StoredFileRef> {
  let last: StoredFileRef | undefined;
  for await (const { key, versionId } of listVersions(client, options)) {
    if (last && last.key !== key) yield last;
    last = { key, versionId };
  }
  if (last) yield last;
};

type ListedVersion = StoredFileRef & { readonly storedAt: Instant | undefined };

/** Iterates over every version under a prefix, in key order and newest first within a key. */
export const listVersions = async function* (client: S3Client, options: ListOptions): AsyncGenerator<ListedVersion> {
  let markers: { KeyMarker?: string; VersionIdMarker?: string } | undefined = {};
  while (markers) {
    const page: ListObjectVersionsCommandOutput = await callAws(
      client.send(new ListObjectVersionsCommand({ ...options, ...markers })),
    );
    for (const { Key: key, VersionId: versionId, LastModified } of page.Versions ?? []) {
      if (key !== undefined && versionId !== undefined) yield { key, versionId, storedAt: LastModified?.toISOString() };
    }
    const { IsTruncated, NextKeyMarker: KeyMarker, NextVersionIdMarker: VersionIdMarker } = page;
    markers =
      IsTruncated === true && KeyMarker !== undefined
        ? { KeyMarker, ...(VersionIdMarker !== undefined && { VersionIdMarker }) }
        : undefined;
  }
};
