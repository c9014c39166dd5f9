import { hash } from "node:crypto";
import { HeadObjectCommand } from "@aws-sdk/client-s3";
import type { UploadInbox } from "#functions/ports/files.ts";
import { deriveFileId } from "#schemas/files/upload-key.ts";
import { callAws } from "../aws-errors.ts";
import { createS3Client } from "./s3-client.ts";
import { decodeUploadedFileName } from "./s3-dossier-files.ts";
import { listVersions } from "./s3-versions.ts";

/**
 * S3 lists an object as soon as its upload has succeeded, unlike an event, which can take minutes.
 * https://docs.aws.amazon.com/AmazonS3/latest/userguide/Welcome.html#ConsistencyModel
 */
export function s3IncomingUploads(Bucket: string): Pick<UploadInbox, "list" | "readName"> {
  const client = createS3Client();
  return {
    // Without script, a form that is used twice writes two versions of one key.
    list: (folder) =>
      Array.fromAsync(listVersions(client, { Bucket, Prefix: `incoming/${folder}/` }), ({ storedAt, ...version }) => ({
        ...version,
        sentAt: storedAt,
        id: deriveFileId((text) => hash("sha256", text), version),
      })),

    readName: async ({ key: Key, versionId: VersionId }) => {
      try {
        const command = new HeadObjectCommand({ Bucket, Key, VersionId });
        return decodeUploadedFileName((await callAws(client.send(command))).Metadata?.["name"]);
      } catch (error) {
        // The embedded host deletes an upload from an external S3 once it is checked.
        if (error instanceof Error && error.name === "NotFound") return "";
        throw error;
      }
    },
  };
}
