import {
  ListObjectVersionsCommand,
  type ListObjectVersionsCommandInput,
  type ListObjectVersionsCommandOutput,
  type S3Client,
} from "@aws-sdk/client-s3";

/** Lists every page. The SDK has no paginator for this call, because it takes two markers. */
export async function listAllVersions(client: S3Client, input: ListObjectVersionsCommandInput) {
  const pages: ListObjectVersionsCommandOutput[] = [];
  do {
    const { NextKeyMarker: KeyMarker, NextVersionIdMarker: VersionIdMarker } = pages.at(-1) ?? {};
    const request = new ListObjectVersionsCommand({ ...input, KeyMarker, VersionIdMarker });
    pages.push(await client.send(request));
  } while (pages.at(-1)?.IsTruncated === true);
  return {
    versions: pages.flatMap(({ Versions = [] }) => Versions),
    deleteMarkers: pages.flatMap(({ DeleteMarkers = [] }) => DeleteMarkers),
  };
}
