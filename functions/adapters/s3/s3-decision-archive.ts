import { createHash } from "node:crypto";
import { GetObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import type { DecisionArchive, StoredFileRef } from "#functions/ports/decisions.ts";
import type { IssuedFile } from "#schemas/decision.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import { createS3Client } from "./s3-client.ts";
import { listFirstVersions } from "./s3-versions.ts";

/** Creates the write-once S3 archive of issued decisions. `If-None-Match` prevents overwriting a file. */
export function s3DecisionArchive(Bucket: string, folder = "decisions"): DecisionArchive {
  const client = createS3Client();

  // Not HeadObject: its errors have no body, so a temporary one could not be told from a refusal.
  const describeExisting = async (key: string): Promise<IssuedFile> => {
    const stored = await callAws(client.send(new GetObjectCommand({ Bucket, Key: key })));
    if (stored.Body) await callAws(stored.Body.transformToByteArray()); // Frees the connection.
    return {
      key,
      versionId: stored.VersionId ?? "null",
      sha256: stored.Metadata?.["sha256"] ?? "",
      size: stored.ContentLength ?? 0,
    };
  };

  return {
    saveIfAbsent: async (name, bytes, retainUntil) => {
      const key = `${folder}/${name}`;
      const sha256 = createHash("sha256").update(bytes).digest("hex");
      try {
        const { VersionId } = await client.send(
          new PutObjectCommand({
            Bucket,
            Key: key,
            Body: bytes,
            ContentType: "application/pdf",
            IfNoneMatch: "*",
            Metadata: { sha256 },
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(retainUntil),
          }),
        );
        return { key, versionId: VersionId ?? "null", sha256, size: bytes.length };
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return describeExisting(key);
        throw mapAwsError(error);
      }
    },
    read: async (file) => {
      const { Body } = await callAws(
        client.send(new GetObjectCommand({ Bucket, Key: file.key, VersionId: file.versionId })),
      );
      return Body ? callAws(Body.transformToByteArray()) : new Uint8Array();
    },
    listByPrefix: async (name) => {
      const files: StoredFileRef[] = [];
      const listing = { Bucket, Prefix: name === "" ? `${folder}/` : `${folder}/${name}/` };
      for await (const file of listFirstVersions(client, listing)) files.push(file);
      return files;
    },
  };
}
