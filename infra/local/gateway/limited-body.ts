import type { IncomingMessage } from "node:http";

/** Form and JSON bodies must be smaller than this. Dossier files go straight to S3. */
export const maxBodyBytes = 1_000_000;

/** The limit for a form with a file: what fits in a Lambda payload once base64-encoded. */
export const maxFileFormBytes = 4_500_000;

/** An oversized body is drained up to this size, so that the client receives the error response. */
const maxDrainBytes = 32_000_000;

/** Reads a request body. Returns `undefined` if it reaches `limit` bytes. */
export const readLimitedBody = async (
  request: IncomingMessage,
  limit = maxBodyBytes,
): Promise<Buffer | undefined> => {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request) {
    if (!Buffer.isBuffer(part)) continue;
    length += part.length;
    if (length < limit) parts.push(part);
    else parts.length = 0;
    if (length > maxDrainBytes) break;
  }
  return length < limit ? Buffer.concat(parts) : undefined;
};
