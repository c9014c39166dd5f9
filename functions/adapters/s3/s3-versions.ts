import {
  ListObjectVersionsCommand,
  type ListObjectVersionsCommandOutput,
  type S3Client,
} from "@aws-sdk/client-s3";
import type { KeptFile } from "../../ports/decisions.ts";
import { calling } from "../aws-failure.ts";

/** How long what is written once is locked: 70 years. */
export const keptSeconds = 70 * 366 * 86_400;

type Where = {
  readonly Bucket: string;
  readonly Prefix: string;
  /** Versions asked for at once. */
  readonly MaxKeys?: number;
};

/** The files below a prefix by their keys, each as it was first written, though it was covered up since. */
export const firstVersions = async function* (
  client: S3Client,
  where: Where,
): AsyncGenerator<KeptFile> {
  let last: KeptFile | undefined;
  let from: { KeyMarker?: string; VersionIdMarker?: string } | undefined = {};
  while (from) {
    const page: ListObjectVersionsCommandOutput = await calling(
      client.send(new ListObjectVersionsCommand({ ...where, ...from })),
    );
    // Of one key the newest come first.
    for (const { Key: key, VersionId: versionId } of page.Versions ?? []) {
      if (key === undefined || versionId === undefined) continue;
      if (last && last.key !== key) yield last;
      last = { key, versionId };
    }
    const { IsTruncated, NextKeyMarker: KeyMarker, NextVersionIdMarker: VersionIdMarker } = page;
    from =
      IsTruncated === true && KeyMarker !== undefined
        ? { KeyMarker, ...(VersionIdMarker !== undefined && { VersionIdMarker }) }
        : undefined;
  }
  if (last) yield last;
};
