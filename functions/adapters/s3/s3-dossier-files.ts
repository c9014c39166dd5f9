import { createHash } from "node:crypto";
import { GetObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { createPresignedPost } from "@aws-sdk/s3-presigned-post";
import { Altered } from "#functions/platform/pure/errors.ts";
import { contentDisposition } from "#functions/platform/pure/files/content-disposition.ts";
import { fileNameForType } from "#functions/platform/pure/files/file-name.ts";
import type { DossierFileStore, UploadForm } from "#functions/ports/files.ts";
import type { Random } from "#functions/ports/system.ts";
import { isWord, maxDossierFileBytes } from "#schemas/files/dossier.ts";
import { parseUploadKey, buildUploadKey, type UploadTarget } from "#schemas/files/upload-key.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import { parseIdKind } from "#schemas/values/id-kind.ts";
import { callAws, mapAwsError } from "../aws-errors.ts";
import { createS3Client } from "./s3-client.ts";
import { signGetObject } from "./s3-download-links.ts";

/** On AWS a form also ends with the function's credentials, so pages promise only an hour. */
const formExpirySeconds = 12 * 3600;

/**
 * Creates the S3 store for uploads. Browsers upload directly to `incoming/`; inspected files are copied to `dossiers/`
 * and referenced by version id. With `proxyOrigin`, browsers reach the store through a proxy there, which restores the
 * signed host name.
 */
export function s3DossierFiles(Bucket: string, random: Random, proxyOrigin?: string): DossierFileStore {
  const client = createS3Client();
  const toBrowserUrl = (url: string) =>
    proxyOrigin === undefined ? url : proxyOrigin + url.slice(new URL(url).origin.length);
  const createForm = async (Key: string, returnTo: string): Promise<UploadForm> => {
    const { url, fields } = await callAws(
      createPresignedPost(client, {
        Bucket,
        Key,
        Expires: formExpirySeconds,
        Conditions: [
          ["content-length-range", 1, maxDossierFileBytes],
          // The upload script leaves the redirect empty and navigates by itself.
          ["starts-with", "$success_action_redirect", ""],
          ["starts-with", "$x-amz-meta-name", ""],
        ],
      }),
    );
    // Added after signing, because each field passed to the SDK becomes an exact-match condition.
    const formFields = { ...fields, success_action_redirect: returnTo };
    return { url: toBrowserUrl(url), fields: formFields, maxBytes: maxDossierFileBytes };
  };

  /** An upload expires sooner than its event in the dead-letter queue, so a version may be gone. */
  const findVersion = async (Key: string, VersionId: string) => {
    try {
      return await client.send(new GetObjectCommand({ Bucket, Key, VersionId }));
    } catch (error) {
      if (error instanceof Error && ["NoSuchKey", "NoSuchVersion"].includes(error.name)) return undefined;
      throw mapAwsError(error);
    }
  };

  const computeHash: DossierFileStore["computeHash"] = async ({ key, versionId }) => {
    const command = new GetObjectCommand({ Bucket, Key: key, VersionId: versionId });
    const { Body } = await callAws(client.send(command));
    const hash = createHash("sha256");
    // Stream the body, because many files may be hashed at once.
    const chunks: AsyncIterable<Uint8Array> | undefined = Body?.transformToWebStream();
    const read = async () => {
      for await (const chunk of chunks ?? []) hash.update(chunk);
    };
    await callAws(read());
    return hash.digest("hex");
  };

  const createIndexedForm = async (target: Omit<UploadTarget, "formId" | "index">, returnTo: string) => {
    const key = buildUploadKey({ ...target, formId: random.id("f") });
    // This suffix makes the SDK sign the key as a prefix, so that an index can be appended.
    const form = await createForm(`${key}\${filename}`, returnTo);
    return { ...form, fields: { ...form.fields, key } };
  };

  return {
    createUploadForm: (nominationId, slot, returnTo, replaces) =>
      createIndexedForm({ nominationId, slot, replaces }, returnTo),
    createAnswerUploadForm: (nominationId, question, returnTo) =>
      createIndexedForm({ nominationId, slot: "evidence", question }, returnTo),
    createOpinionUploadForm: ({ sessionId, personId, uploadedBy }, returnTo, mode) =>
      createForm(`incoming/${sessionId}/${personId}/${random.id("f")}/by/${uploadedBy}${mode ? "/add" : ""}`, returnTo),

    parseOpinionKey: (key) => {
      const [folder, session, person, file, ...rest] = key.split("/");
      // The key of a session's signed minutes has the same shape, with the slot for the member.
      if (person === "minutes") return;
      const sessionId = Id.safeParse(session);
      const personId = Slug.safeParse(person);
      // A form from before data format 20 names no uploader.
      const ending = /^(?:\/by\/([^/]+))?(\/add)?$/u.exec(["", ...rest].join("/"));
      if (folder !== "incoming" || !ending || !Id.safeParse(file).success) return;
      if (!sessionId.success || parseIdKind(sessionId.data) !== "session" || !personId.success) return;
      const uploadedBy = Slug.safeParse(ending[1]).data;
      return { sessionId: sessionId.data, personId: personId.data, uploadedBy, isExtraPage: ending[2] !== undefined };
    },

    parseUploadKey,

    download: async (Key, VersionId) => {
      const found = await findVersion(Key, VersionId);
      const { Body, ContentLength = 0, ContentType = "", LastModified, Metadata } = found ?? {};
      if (!Body) return undefined;
      if (ContentLength > maxDossierFileBytes) {
        await Body.transformToWebStream().cancel();
        return "too-large";
      }
      return {
        bytes: await callAws(Body.transformToByteArray()),
        name: decodeUploadedFileName(Metadata?.["name"]),
        declaredType: ContentType,
        sentAt: LastModified?.toISOString(),
      };
    },

    save: async (nominationId, fileId, bytes, ContentType) => {
      const key = `dossiers/${nominationId}/${fileId}`;
      const { VersionId } = await callAws(
        client.send(new PutObjectCommand({ Bucket, Key: key, Body: bytes, ContentType })),
      );
      return { key, versionId: VersionId ?? "null" };
    },

    computeHash,

    createViewUrl: async (file) => {
      if ((await computeHash(file)) !== file.sha256) throw new Altered(file.key);
      const url = await signGetObject(client, {
        Bucket,
        Key: file.key,
        VersionId: file.versionId,
        ResponseContentType: file.mediaType,
        ResponseContentDisposition: contentDisposition(
          isWord(file) || ["heic", "zip"].includes(file.type) ? "attachment" : "inline",
          fileNameForType(file.name, file.type),
        ),
      });
      return toBrowserUrl(url);
    },
  };
}

/**
 * Decodes an upload's file name from its S3 metadata. The upload script percent-encodes it; if S3 filled it in,
 * non-ASCII text comes back RFC 2047-encoded.
 */
export function decodeUploadedFileName(metadata: string | undefined): string {
  // A long name comes back as several encoded words, and a character may span two of them.
  const words = [...(metadata ?? "").matchAll(/=\?utf-8\?([bq])\?([^?]*)\?=/giu)];
  if (words.length > 0 && metadata?.startsWith("=?") === true) {
    const parts = words.map(([, encoding, text]) =>
      encoding?.toLowerCase() === "b" ? fromBase64(text) : fromQuotedPrintable(text),
    );
    return Buffer.concat(parts).toString("utf8");
  }
  try {
    return decodeURIComponent(metadata ?? "");
  } catch {
    return metadata ?? ""; // Not percent-encoded: S3 stored a name that contains a literal percent sign.
  }
}

const fromBase64 = (text = "") => Buffer.from(text, "base64");

const fromQuotedPrintable = (text = "") =>
  Buffer.from(
    text
      .replaceAll("_", " ")
      .replace(/=([0-9a-f]{2})/giu, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16))),
    "latin1",
  );
