import type { IncomingMessage } from "node:http";
import type { BodyReservation } from "./buffer-budget.ts";

/** Form and JSON bodies must be smaller than this. Dossier files go straight to S3. */
export const maxBodyBytes = 1_000_000;

/** The limit for a form with a file: what fits in a Lambda payload once base64-encoded. */
export const maxFileFormBytes = 4_500_000;

/** An oversized body is drained up to this size, so that the client receives the error response. */
const maxDrainBytes = 32_000_000;

/** Reads a request body. Returns `undefined` if it reaches `limit` bytes. */
export async function readLimitedBody(request: IncomingMessage, limit = maxBodyBytes): Promise<Buffer | undefined> {
  const body = await readReservedBody(request, limit, { add: () => true });
  return typeof body === "string" ? undefined : body;
}

/**
 * Reads a request body into reserved memory. One that does not fit is still read to its end, because a browser shows no
 * response until it has sent all of it.
 */
export async function readReservedBody(
  request: IncomingMessage,
  limit: number,
  reservation: Pick<BodyReservation, "add">,
): Promise<Buffer | "too large" | "no room"> {
  const parts: Buffer[] = [];
  let length = 0;
  let isKept = true;
  for await (const part of request) {
    if (!Buffer.isBuffer(part)) continue;
    length += part.length;
    isKept &&= length < limit && reservation.add(part.length);
    if (isKept) parts.push(part);
    else parts.length = 0;
    if (length > maxDrainBytes) break;
  }
  if (length >= limit) return "too large";
  return isKept ? Buffer.concat(parts) : "no room";
}
