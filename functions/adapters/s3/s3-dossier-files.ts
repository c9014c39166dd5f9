import { GetObjectCommand, PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { createPresignedPost } from "@aws-sdk/s3-presigned-post";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";
import { createHash } from "node:crypto";
import { largestFile } from "../../../schemas/dossier.ts";
import { Id, Slug } from "../../../schemas/primitives.ts";
import { parseUploadKey, uploadKey } from "../../../schemas/upload-key.ts";
import type { DossierFiles, UploadForm } from "../../ports/files.ts";
import type { Random } from "../../ports/system.ts";
import { Altered } from "../../platform/pure/errors.ts";
import { fittingFileName } from "../../platform/pure/file-name.ts";
import { calling } from "../aws-failure.ts";

const formSeconds = 3600;
const viewSeconds = 300;

/** Uploads go straight to `incoming/`; the checked bytes are kept under `dossiers/`, pinned. */
export const s3DossierFiles = (Bucket: string, random: Random): DossierFiles => {
  const client = new S3Client({});
  const formFor = async (Key: string, returnTo: string): Promise<UploadForm> => {
    const { url, fields } = await calling(
      createPresignedPost(client, {
        Bucket,
        Key,
        Expires: formSeconds,
        Conditions: [
          ["content-length-range", 1, largestFile],
          // A script that shows progress leaves it empty and goes on by itself.
          ["starts-with", "$success_action_redirect", ""],
          ["starts-with", "$x-amz-meta-name", ""],
        ],
      }),
    );
    // Not among the policy’s own fields, because each of those becomes an exact condition.
    const sent = { ...fields, success_action_redirect: returnTo };
    return { url, fields: sent, largest: largestFile };
  };

  const digestOf: DossierFiles["digestOf"] = async ({ key, versionId }) => {
    const asked = new GetObjectCommand({ Bucket, Key: key, VersionId: versionId });
    const { Body } = await calling(client.send(asked));
    const hash = createHash("sha256");
    // Never whole in memory: many may be read at once.
    const parts: AsyncIterable<Uint8Array> | undefined = Body?.transformToWebStream();
    if (parts) for await (const part of parts) hash.update(part);
    return hash.digest("hex");
  };

  return {
    uploadForm: async (nominationId, slot, returnTo, replaces) => {
      const key = uploadKey({ nominationId, slot, formId: random.id("f"), replaces });
      // This ending makes the SDK sign the key as a prefix, so that an index can be appended.
      const form = await formFor(`${key}\${filename}`, returnTo);
      return { ...form, fields: { ...form.fields, key } };
    },
    opinionForm: (sessionId, personId, returnTo, mode) =>
      formFor(`incoming/${sessionId}/${personId}/${random.id("f")}${mode ? "/add" : ""}`, returnTo),

    opinionPlaceOf: (key) => {
      const [place, session, person, file, ...rest] = key.split("/");
      const sessionId = Id.safeParse(session);
      const personId = Slug.safeParse(person);
      const adds = rest.join("/") === "add";
      if (place !== "incoming" || (rest.length > 0 && !adds) || !Id.safeParse(file).success) return;
      if (!sessionId.data?.startsWith("s-") || !personId.success) return;
      return { sessionId: sessionId.data, personId: personId.data, adds };
    },

    placeOf: parseUploadKey,

    receive: async (Key, VersionId) => {
      const asked = new GetObjectCommand({ Bucket, Key, VersionId });
      const {
        Body,
        ContentLength = 0,
        ContentType = "",
        Metadata,
      } = await calling(client.send(asked));
      if (!Body) return undefined;
      if (ContentLength > largestFile) {
        await Body.transformToWebStream().cancel();
        return "too-large";
      }
      return {
        bytes: await Body.transformToByteArray(),
        name: uploadedName(Metadata?.["name"]),
        declaredType: ContentType,
      };
    },

    keep: async (nominationId, fileId, bytes, ContentType) => {
      const key = `dossiers/${nominationId}/${fileId}`;
      const { VersionId } = await calling(
        client.send(new PutObjectCommand({ Bucket, Key: key, Body: bytes, ContentType })),
      );
      return { key, versionId: VersionId ?? "null" };
    },

    digestOf,

    viewUrl: async (file) => {
      if ((await digestOf(file)) !== file.sha256) throw new Altered(file.key);
      return getSignedUrl(
        client,
        new GetObjectCommand({
          Bucket,
          Key: file.key,
          VersionId: file.versionId,
          ResponseContentType: file.mediaType,
          ResponseContentDisposition: `${file.type === "docx" || file.type === "heic" ? "attachment" : "inline"}; filename*=UTF-8''${encodeURIComponent(fittingFileName(file.name, file.type))}`,
        }),
        { expiresIn: viewSeconds },
      );
    },
  };
};

/**
 * What the browser calls a file, out of S3's metadata: percent-encoded by the page's script, or put
 * there by S3 itself, which gives back text beyond ASCII as mail encodes it (RFC 2047).
 */
export const uploadedName = (metadata: string | undefined): string => {
  const mailed = /^=\?utf-8\?([bq])\?(.*)\?=$/iu.exec(metadata ?? "");
  if (mailed)
    return mailed[1]?.toLowerCase() === "b" ? fromBase64(mailed[2]) : fromQuoted(mailed[2]);
  try {
    return decodeURIComponent(metadata ?? "");
  } catch {
    return metadata ?? ""; // A name with a percent sign of its own, as S3 put it there.
  }
};

const fromBase64 = (text = "") => Buffer.from(text, "base64").toString("utf8");

const fromQuoted = (text = "") =>
  Buffer.from(
    text
      .replaceAll("_", " ")
      .replace(/=([0-9a-f]{2})/giu, (_, hex: string) =>
        String.fromCharCode(Number.parseInt(hex, 16)),
      ),
    "latin1",
  ).toString("utf8");
