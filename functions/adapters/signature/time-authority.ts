import { createHash, randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { fromBER, Integer, Null, OctetString } from "asn1js";
import { AlgorithmIdentifier, MessageImprint, PKIStatus, TimeStampReq, TimeStampResp } from "pkijs";
import { Unavailable } from "#functions/platform/pure/errors.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { timeStampRules, type TimeStampRules } from "#schemas/catalogue/documents/time-stamp-rules.ts";
import { isSuccessful, postOnNewConnection } from "../post-on-new-connection.ts";
import { oid, validateCertificateChain } from "./certificates.ts";
import { readTimeStamp } from "./read-time-stamp.ts";

/** Obtains a time stamp token for a signature made at `at`. Throws `Unavailable` if no valid token can be obtained. */
export type TimeAuthority = (signature: Uint8Array, at: Date) => Promise<Uint8Array>;

type Options = {
  readonly url: string;
  /** The authority's trusted root certificates, in DER. */
  readonly roots: readonly Uint8Array[];
  readonly rules?: TimeStampRules;
};

const maxResponseBytes = 64 * 1024;

/**
 * Creates an RFC 3161 HTTP client with retries. A response is accepted only if it matches the signature and nonce,
 * chains to one of the roots, and reports a time close to ours.
 */
export const createTimeAuthorityClient =
  ({ url, roots, rules = timeStampRules }: Options): TimeAuthority =>
  async (signature, at) => {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await requestTimeStamp(url, roots, signature, { at, rules });
      } catch (error) {
        if (attempt >= rules.maxAttempts) {
          throw new Unavailable(`Time-stamping authority gave no valid response in ${attempt} attempts`, {
            cause: error,
          });
        }
        reportHandledError(error, "Request timestamp");
        await sleep(rules.retryDelaySeconds * 1000);
      }
    }
  };

async function requestTimeStamp(
  url: string,
  roots: readonly Uint8Array[],
  signature: Uint8Array,
  { at, rules }: { readonly at: Date; readonly rules: TimeStampRules },
): Promise<Uint8Array> {
  const imprint = createHash("sha256").update(signature).digest();
  const nonce = randomBytes(16);
  nonce[0] = ((nonce[0] ?? 0) & 0x3f) | 0x40; // No sign bit, and no leading zero that DER would drop.
  const response = await postOnNewConnection(url, {
    headers: { "content-type": "application/timestamp-query" },
    body: encodeTimeStampRequest(imprint, nonce),
    timeoutMs: rules.timeoutSeconds * 1000,
  });
  if (!isSuccessful(response)) {
    response.destroy();
    throw new Error(`Time-stamping authority returned HTTP ${response.statusCode}`);
  }

  const body = await readLimitedBody(response);
  const { status, timeStampToken } = new TimeStampResp({ schema: fromBER(body).result });
  if (!grantedStatuses.has(status.status) || !timeStampToken)
    throw new Error("Time-stamping authority refused the request");

  const token = new Uint8Array(timeStampToken.toSchema().toBER());
  const stamp = readTimeStamp(token);
  const errors = [
    ...(stamp.valid ? [] : ["its signature is invalid"]),
    ...(imprint.equals(stamp.imprint) ? [] : ["its imprint does not match the request"]),
    ...(stamp.nonce && nonce.equals(stamp.nonce) ? [] : ["its nonce does not match the request"]),
    ...(Math.abs(stamp.at.getTime() - at.getTime()) <= rules.maxClockSkewMinutes * 60_000
      ? []
      : [`its time is too far from ours: ${stamp.at.toISOString()}`]),
    ...validateCertificateChain(stamp.certificates, { roots, at: stamp.at }),
  ];
  if (errors.length > 0) throw new Error(`Time stamp is invalid: ${errors.join("; ")}`);
  return token;
}

const grantedStatuses = new Set<number>([PKIStatus.granted, PKIStatus.grantedWithMods]);

async function readLimitedBody(response: AsyncIterable<Uint8Array>): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array[] = [];
  let size = 0;
  for await (const part of response) {
    parts.push(part);
    size += part.length;
    if (size > maxResponseBytes) throw new Error("Time-stamping authority's response is too large");
  }
  return Uint8Array.from(Buffer.concat(parts));
}

/** Encodes an RFC 3161 request for a SHA-256 digest, asking for the authority's certificates to be included. */
function encodeTimeStampRequest(imprint: Uint8Array, nonce: Uint8Array): Uint8Array {
  const query = new TimeStampReq({
    version: 1,
    messageImprint: new MessageImprint({
      hashAlgorithm: new AlgorithmIdentifier({
        algorithmId: oid.sha256,
        algorithmParams: new Null(),
      }),
      hashedMessage: new OctetString({ valueHex: Uint8Array.from(imprint).buffer }),
    }),
    nonce: new Integer({ valueHex: Uint8Array.from(nonce).buffer }),
    certReq: true,
  });
  return new Uint8Array(query.toSchema().toBER());
}
