import {
  ListObjectVersionsCommand,
  type ListObjectVersionsCommandOutput,
  type S3Client,
} from "@aws-sdk/client-s3";
import type { StoredFileRef } from "../../ports/decisions.ts";
import { callAws } from "../aws-errors.ts";

/** The Object Lock retention period for write-once files: 70 years. */
export const objectLockSeconds = 70 * 366 * 86_400;

type ListOptions = {
  readonly Bucket: string;
  readonly Prefix: string;
  /** Versions per list request. */
  readonly MaxKeys?: number;
};

/**
 * Iterates over the first version of each S3 object under a prefix, in key order, ignoring later
 * overwrites and delete markers.
 */
export const listFirstVersions = async function* (
  client: S3Client,
  options: ListOptions,
): AsyncGenerator<StoredFileRef> {
  let last: StoredFileRef | undefined;
  let markers: { KeyMarker?: string; VersionIdMarker?: string } | undefined = {};
  while (markers) {
    const page: ListObjectVersionsCommandOutput = await callAws(
      client.send(new ListObjectVersionsCommand({ ...options, ...markers })),
    );
    // S3 lists the versions of a key newest first.
    for (const { Key: key, VersionId: versionId } of page.Versions ?? []) {
      if (key === undefined || versionId === undefined) continue;
      if (last && last.key !== key) yield last;
      last = { key, versionId };
    }
    const { IsTruncated, NextKeyMarker: KeyMarker, NextVersionIdMarker: VersionIdMarker } = page;
    markers =
      IsTruncated === true && KeyMarker !== undefined
        ? { KeyMarker, ...(VersionIdMarker !== undefined && { VersionIdMarker }) }
        : undefined;
  }
  if (last) yield last;
};
