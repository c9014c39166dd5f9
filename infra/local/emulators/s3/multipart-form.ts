import { createByteReader, concatLimited, type BodySource } from "./body-source.ts";
import { S3Error } from "./s3-error.ts";

/** A multipart form up to and including its file. Fields after the file are ignored. */
type MultipartForm = {
  /** Keyed by lower-case name. */
  readonly fields: ReadonlyMap<string, string>;
  readonly fileName: string;
  readonly file: AsyncIterable<Buffer>;
};

const maxFieldBytes = 20_480;
const maxHeaderBytes = 8192;
const blankLine = Buffer.from("\r\n\r\n");

/** Parses the fields of a multipart form and returns its file as an unread stream. */
export async function parseMultipartForm(source: BodySource, contentType: string): Promise<MultipartForm> {
  const delimiter = Buffer.from(`\r\n--${parseBoundary(contentType)}`);
  // The first delimiter has no preceding line break, so one is prepended.
  const reader = createByteReader(source, malformed, Buffer.from("\r\n"));
  const fields = new Map<string, string>();
  let remainingBytes = maxFieldBytes;

  await concatLimited(reader.until(delimiter), 2, malformed);
  for (;;) {
    const ending = await concatLimited(reader.take(2), 2, malformed);
    if (ending.toString("latin1") === "--") throw noFile();
    if (ending.toString("latin1") !== "\r\n") throw malformed();
    const headers = await concatLimited(reader.until(blankLine), maxHeaderBytes, malformed);
    const { name, fileName } = parseDisposition(decodeUtf8(headers));
    if (name === "file") return { fields, fileName: fileName ?? "", file: reader.until(delimiter) };

    const value = await concatLimited(reader.until(delimiter), remainingBytes, fieldsTooLarge);
    remainingBytes -= value.length + headers.length;
    if (remainingBytes < 0) throw fieldsTooLarge();
    if (fields.has(name)) {
      throw new S3Error("InvalidArgument", "A field occurs more than once", {
        details: { ArgumentName: name },
      });
    }
    fields.set(name, decodeUtf8(value));
  }
}

function parseBoundary(contentType: string) {
  if (!/^multipart\/form-data\s*(;|$)/i.test(contentType)) {
    throw new S3Error("PreconditionFailed", "Bucket POST must be of the enclosure-type multipart/form-data");
  }
  const [, quoted, bare] = /;\s*boundary=(?:"([^"]+)"|([^;\s]+))/i.exec(contentType) ?? [];
  const boundary = quoted ?? bare;
  if (boundary === undefined || boundary.length > 70) throw malformed();
  return boundary;
}

function parseDisposition(headers: string) {
  const line = headers.split("\r\n").find((header) => /^content-disposition\s*:/i.test(header));
  if (!line || !/:\s*form-data\s*;/i.test(line)) throw malformed();
  const parameter = (name: string) => {
    const [, quoted, bare] = new RegExp(`;\\s*${name}=(?:"((?:\\\\"|[^"])*)"|([^;\\s]+))`, "i").exec(line) ?? [];
    return (quoted ?? bare)?.replaceAll('\\"', '"').replaceAll("%22", '"');
  };
  const name = parameter("name")?.toLowerCase();
  if (!name) throw malformed();
  return { name, fileName: parameter("filename") };
}

function decodeUtf8(bytes: Buffer) {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw malformed();
  }
}

const malformed = () =>
  new S3Error("MalformedPOSTRequest", "The body of your POST request is not well-formed multipart/form-data.");

const noFile = () =>
  new S3Error("IncorrectNumberOfFilesInPostRequest", "POST requires exactly one file upload per request.", {
    details: { ArgumentName: "file", ArgumentValue: 0 },
  });

const fieldsTooLarge = () =>
  new S3Error(
    "MaxPostPreDataLengthExceededError",
    "Your POST request fields preceding the upload file were too large.",
    { details: { MaxPostPreDataLengthBytes: maxFieldBytes } },
  );

const unexpandedFields = new Set(["policy", "x-amz-signature"]);

/** Returns a form's fields with `${filename}` replaced by the uploaded file's base name. */
export function expandFilename({ fields, fileName }: MultipartForm): ReadonlyMap<string, string> {
  const name = fileName.replace(/^.*[/\\]/s, "");
  return new Map(
    [...fields].map(([field, value]) => [
      field,
      unexpandedFields.has(field) ? value : value.replaceAll("${filename}", () => name),
    ]),
  );
}
