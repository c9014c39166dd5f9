import type { S3Client } from "@aws-sdk/client-s3";
import { createPresignedPost, type PresignedPostOptions } from "@aws-sdk/s3-presigned-post";

type Form = Awaited<ReturnType<typeof createPresignedPost>>;
type FormOverrides = Partial<PresignedPostOptions>;

/** Typed explicitly, since the presigner package may bundle its own copy of the client's types. */
const sign: (client: S3Client, options: PresignedPostOptions) => Promise<Form> = createPresignedPost;

/** Creates a presigned POST for one key and content type, up to 1,000 bytes, valid for an hour. */
export const createUploadForm = (client: S3Client, overrides: FormOverrides = {}) =>
  sign(client, {
    Bucket: "the-dossiers",
    Key: "incoming/report.pdf",
    Fields: { "Content-Type": "application/pdf" },
    Conditions: [["content-length-range", 1, 1000]],
    Expires: 3600,
    ...overrides,
  });

/** Submits a presigned POST as a browser does, with the file last. */
export const submitForm = async (
  { url, fields }: Form,
  file: Blob | string = "%PDF-1.7 content",
  fileName = "report.pdf",
) => {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.append(name, value);
  body.append("file", typeof file === "string" ? new Blob([file]) : file, fileName);
  return readS3Response(await fetch(url, { method: "POST", body, redirect: "manual" }));
};

/** Reads an S3 response, including the code and message of an error. */
export const readS3Response = async (response: Response) => {
  const text = await response.text();
  return {
    status: response.status,
    headers: response.headers,
    text,
    code: /<Code>(.*?)<\/Code>/.exec(text)?.[1],
    message: /<Message>(.*?)<\/Message>/.exec(text)?.[1]?.replaceAll("&quot;", '"'),
  };
};
