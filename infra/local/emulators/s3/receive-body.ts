import { createByteReader, concatLimited, type BodySource } from "./body-source.ts";
import type { OperationContext } from "./operations/operation-context.ts";
import { S3Error } from "./s3-error.ts";
import {
  type SizeLimit,
  type ClientChecksum,
  parseClientChecksum,
  parseChecksumAlgorithm,
  maxObjectBytes,
  type StagedUpload,
  verifyChecksum,
  verifyMd5,
} from "./storage/object-files.ts";

/** A verified upload and the checksum that the client supplied. */
type ReceivedBody = {
  readonly staged: StagedUpload;
  readonly checksum: ClientChecksum | undefined;
};

const trailerPayload = "STREAMING-UNSIGNED-PAYLOAD-TRAILER";

/** Stages the body of a PUT on disk and verifies every digest sent with it. */
export async function receiveBody({ request, settings, payload, store }: OperationContext): Promise<ReceivedBody> {
  requireKnownPayload(payload);
  const chunked = payload === trailerPayload ? decodeAwsChunked(request.body) : undefined;
  const size = declaredSize(settings, chunked !== undefined);
  const headerChecksum = parseClientChecksum(settings.keys(), (name) => settings.get(name));
  const trailer = headerChecksum ? undefined : settings.get("x-amz-trailer")?.trim().toLowerCase();
  requireDeclaredChecksum(settings, headerChecksum, trailer);

  const staged = await store.stage(chunked?.bytes ?? allChunks(request.body), exactSizeLimit(size));
  try {
    if (staged.size !== size) throw incomplete();
    const checksum = headerChecksum ?? parseClientChecksum(trailer ? [trailer] : [], (name) => chunked?.trailer(name));
    verifyMd5(staged, settings.get("content-md5"));
    verifyChecksum(staged, checksum);
    verifyPayload(staged, payload);
    return { staged, checksum };
  } catch (error) {
    await store.discard(staged);
    throw error;
  }
}

async function* allChunks(source: BodySource) {
  for (;;) {
    const { done, value } = await source.next();
    if (done) return;
    yield value;
  }
}

const exactSizeLimit = (size: number): SizeLimit => ({ bytes: size, exceeded: incomplete });

const incomplete = () =>
  new S3Error("IncompleteBody", "You did not provide the number of bytes specified by the Content-Length HTTP header");

function declaredSize(settings: ReadonlyMap<string, string>, chunked: boolean) {
  const text = settings.get(chunked ? "x-amz-decoded-content-length" : "content-length");
  if (text === undefined) {
    throw new S3Error("MissingContentLength", "You must provide the Content-Length HTTP header.");
  }
  const size = Number(text);
  if (!/^\d{1,15}$/.test(text)) throw new S3Error("InvalidArgument", "The length is not a number");
  if (size <= maxObjectBytes) return size;
  throw new S3Error("EntityTooLarge", "Your proposed upload exceeds the maximum allowed size", {
    details: { ProposedSize: size, MaxSizeAllowed: maxObjectBytes },
  });
}

function requireKnownPayload(payload: string) {
  if (payload === trailerPayload || payload === "UNSIGNED-PAYLOAD") return;
  if (/^[0-9a-f]{64}$/.test(payload)) return;
  if (payload.startsWith("STREAMING-")) {
    throw new S3Error("NotImplemented", "This store takes no signed chunks");
  }
  throw new S3Error(
    "InvalidArgument",
    "x-amz-content-sha256 must be UNSIGNED-PAYLOAD, STREAMING-UNSIGNED-PAYLOAD-TRAILER, or a valid sha256 value.",
  );
}

function requireDeclaredChecksum(
  settings: ReadonlyMap<string, string>,
  headerChecksum: ClientChecksum | undefined,
  trailer: string | undefined,
) {
  const declaredAlgorithm = settings.get("x-amz-sdk-checksum-algorithm");
  const hasChecksumTrailer = trailer?.startsWith("x-amz-checksum-");
  if (trailer !== undefined && !hasChecksumTrailer) {
    throw new S3Error("InvalidRequest", "The value specified in the x-amz-trailer header is not supported");
  }
  if (declaredAlgorithm === undefined) return;
  parseChecksumAlgorithm(declaredAlgorithm);
  if (headerChecksum || hasChecksumTrailer) return;
  throw new S3Error(
    "InvalidRequest",
    "x-amz-sdk-checksum-algorithm specified, but no corresponding x-amz-checksum-* or x-amz-trailer headers were found.",
  );
}

function verifyPayload({ sha256 }: StagedUpload, payload: string) {
  if (!/^[0-9a-f]{64}$/.test(payload) || payload === sha256) return;
  throw new S3Error(
    "XAmzContentSHA256Mismatch",
    "The provided 'x-amz-content-sha256' header does not match what was computed.",
  );
}

/** A decoded `aws-chunked` body. Trailers are available once `bytes` has been consumed. */
type ChunkedBody = {
  readonly bytes: AsyncIterable<Buffer>;
  readonly trailer: (name: string) => string | undefined;
};

const lineEnd = Buffer.from("\r\n");
const maxLineBytes = 4096;
const maxTrailers = 16;

/** Decodes an `aws-chunked` body, which the SDK sends with a trailing checksum. */
function decodeAwsChunked(source: BodySource): ChunkedBody {
  const reader = createByteReader(source, () => new S3Error("IncompleteBody", "The request ended inside a chunk"));
  const trailers = new Map<string, string>();
  const line = async () => {
    const bytes = await concatLimited(reader.until(lineEnd), maxLineBytes, () => malformed("a long line"));
    return bytes.toString("latin1");
  };

  async function* bytes() {
    for (;;) {
      const size = parseChunkSize(await line());
      if (size === 0) break;
      yield* reader.take(size);
      if ((await line()) !== "") throw malformed("a chunk longer than it says");
    }
    for (let text = await line(); text !== ""; text = await line()) {
      const colon = text.indexOf(":");
      if (colon < 1 || trailers.size === maxTrailers) throw malformed("a bad trailer");
      trailers.set(text.slice(0, colon).trim().toLowerCase(), text.slice(colon + 1).trim());
    }
  }

  return { bytes: bytes(), trailer: (name) => trailers.get(name) };
}

function parseChunkSize(line: string) {
  const [digits = ""] = line.split(";", 1);
  if (!/^[0-9a-f]{1,10}$/i.test(digits)) throw malformed("a bad chunk size");
  return Number.parseInt(digits, 16);
}

const malformed = (what: string) => new S3Error("InvalidRequest", `The aws-chunked body has ${what}`);
