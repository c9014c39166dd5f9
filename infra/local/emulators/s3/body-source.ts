import type { IncomingMessage, ServerResponse } from "node:http";
import { S3Error } from "./s3-error.ts";

export type BodySource = AsyncIterator<Buffer, undefined>;

/**
 * Reads a request body with an idle timeout. `100 Continue` is sent only when the first chunk is requested, so a
 * request rejected by its headers never transfers its body.
 */
export function createBodySource(
  request: IncomingMessage,
  response: ServerResponse,
  idleTimeoutMs: number,
): BodySource {
  const chunks: AsyncIterator<unknown, unknown> = request[Symbol.asyncIterator]();
  let continueSent = request.headers.expect === undefined;
  let finished = false;

  return {
    next: async () => {
      // A `100 Continue` after the response would be read as part of it.
      if (finished || (!continueSent && response.headersSent)) return { done: true, value: undefined };
      if (!continueSent) response.writeContinue();
      continueSent = true;
      finished = true;
      const { value } = await withTimeout(idleTimeoutMs, chunks.next());
      if (!Buffer.isBuffer(value)) return { done: true, value: undefined };
      finished = false;
      return { value };
    },
  };
}

async function withTimeout<Value>(idleTimeoutMs: number, pending: Promise<Value>): Promise<Value> {
  let timer: NodeJS.Timeout | undefined;
  const tooSlow = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      reject(
        new S3Error(
          "RequestTimeout",
          "Your socket connection to the server was not read from or written to within the timeout period.",
        ),
      );
    }, idleTimeoutMs);
  });
  const broken = pending.catch(() => {
    throw new S3Error("IncompleteBody", "The request ended before its body was complete");
  });
  try {
    return await Promise.race([broken, tooSlow]);
  } finally {
    clearTimeout(timer);
  }
}

/** Reads a byte stream in pieces, buffering at most one chunk plus a delimiter. */
type ByteReader = {
  /** Yields exactly `count` bytes. */
  readonly take: (count: number) => AsyncGenerator<Buffer>;
  /** Yields all bytes before the delimiter, then consumes the delimiter. */
  readonly until: (delimiter: Buffer) => AsyncGenerator<Buffer>;
};

/** Creates a streaming byte reader. It throws `tooShort()` if the source ends before a read completes. */
export function createByteReader(
  source: AsyncIterator<Buffer>,
  tooShort: () => Error,
  start: Buffer = Buffer.alloc(0),
): ByteReader {
  let buffered = start;

  const readMore = async () => {
    const next = await source.next();
    if (next.done) throw tooShort();
    buffered = buffered.length === 0 ? next.value : Buffer.concat([buffered, next.value]);
  };
  const consume = (count: number) => {
    const piece = buffered.subarray(0, count);
    buffered = buffered.subarray(piece.length);
    return piece;
  };

  return {
    take: async function* (count) {
      for (let remaining = count; remaining > 0;) {
        if (buffered.length === 0) await readMore();
        const piece = consume(remaining);
        remaining -= piece.length;
        if (piece.length > 0) yield piece;
      }
    },
    until: async function* (delimiter) {
      for (;;) {
        const index = buffered.indexOf(delimiter);
        // The buffer may end with the start of the delimiter.
        const ready = index >= 0 ? index : Math.max(0, buffered.length - delimiter.length + 1);
        if (ready > 0) yield consume(ready);
        if (index >= 0) {
          consume(delimiter.length);
          return;
        }
        await readMore();
      }
    },
  };
}

/** Concatenates chunks into one buffer. Throws `tooLong()` if they exceed `maxBytes`. */
export async function concatLimited(
  pieces: AsyncIterable<Buffer>,
  maxBytes: number,
  tooLong: () => Error,
): Promise<Buffer> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const piece of pieces) {
    size += piece.length;
    if (size > maxBytes) throw tooLong();
    parts.push(piece);
  }
  return Buffer.concat(parts);
}

/** Discards a body until it ends, `maxBytes` have been read, or the client times out. */
export async function drain(source: BodySource, maxBytes: number): Promise<void> {
  try {
    for (let remaining = maxBytes; remaining > 0;) {
      const { done, value } = await source.next();
      if (done) return;
      remaining -= value.length;
    }
  } catch {
    // The response does not depend on the rest of the body.
  }
}
