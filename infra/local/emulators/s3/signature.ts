import { createHash, createHmac, timingSafeEqual } from "node:crypto";
import type { Access, Caller } from "../../access.ts";
import { S3Error } from "./s3-error.ts";

/** The only signature algorithm that the S3 emulator accepts. */
export const signatureAlgorithm = "AWS4-HMAC-SHA256";

/** A parsed SigV4 credential: `key/20260131/region/s3/aws4_request`. */
type Credential = {
  readonly accessKeyId: string;
  readonly day: string;
  /** The credential scope: everything after the access key id. */
  readonly scope: string;
  readonly region: string;
};

/** Parses a SigV4 credential for S3. Returns undefined if it is malformed. */
export function parseCredential(text: string): Credential | undefined {
  const match = /^([^/]+)\/((\d{8})\/([a-z0-9-]+)\/s3\/aws4_request)$/.exec(text);
  const [, accessKeyId, scope, day, region] = match ?? [];
  if (!accessKeyId || !scope || !day || !region) return undefined;
  return { accessKeyId, day, scope, region };
}

/** Parses a SigV4 timestamp such as `20260131T101500Z` to epoch milliseconds. */
export function parseSigningTime(text: string): number | undefined {
  const [, ...parts] = /^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z$/.exec(text) ?? [];
  const [year, month, day, hour, minute, second] = parts;
  if (second === undefined) return undefined;
  const time = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
  return Number.isNaN(time) ? undefined : time;
}

type SignatureInput = {
  readonly access: Access;
  readonly credential: Credential;
  readonly stringToSign: string;
  readonly signature: string;
};

/** Verifies a SigV4 signature and returns the caller who made it. Throws S3's error otherwise. */
export function verifySigner({ access, credential, stringToSign, signature }: SignatureInput): Caller {
  const caller = access.findCaller(credential.accessKeyId);
  const secret = access.findSecret(credential.accessKeyId);
  if (!caller || secret === undefined) {
    throw new S3Error("InvalidAccessKeyId", "The AWS Access Key Id you provided does not exist in our records.");
  }
  const expected = hmac(signingKey(secret, credential), stringToSign);
  const provided = Buffer.from(/^[0-9a-f]{64}$/.test(signature) ? signature : "", "hex");
  if (provided.length !== expected.length || !timingSafeEqual(provided, expected)) {
    throw new S3Error(
      "SignatureDoesNotMatch",
      "The request signature we calculated does not match the signature you provided. Check your key and signing method.",
    );
  }
  return caller;
}

/** Returns the hex SHA-256 digest of a string. */
export const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

const hmac = (key: string | Buffer, text: string) => createHmac("sha256", key).update(text).digest();

const signingKey = (secret: string, { day, region }: Credential) =>
  [region, "s3", "aws4_request"].reduce<Buffer>(hmac, hmac(`AWS4${secret}`, day));

/** Verifies the signature of a POST form's policy and returns the caller who signed it. */
export function verifyFormSigner(fields: ReadonlyMap<string, string>, access: Access): Caller {
  const field = (name: string) => fields.get(name) ?? "";
  if (!fields.has("policy") || !fields.has("x-amz-signature")) {
    throw new S3Error("AccessDenied", "Access Denied");
  }
  if (field("x-amz-algorithm") !== signatureAlgorithm) throw invalidField("x-amz-algorithm");
  const date = field("x-amz-date");
  if (parseSigningTime(date) === undefined) throw invalidField("x-amz-date");
  const credential = parseCredential(field("x-amz-credential"));
  if (credential?.day !== date.slice(0, 8)) throw invalidField("x-amz-credential");
  return verifySigner({
    access,
    credential,
    stringToSign: field("policy"),
    signature: field("x-amz-signature"),
  });
}

const invalidField = (name: string) =>
  new S3Error("InvalidArgument", `The field ${name} is missing or malformed`, {
    details: { ArgumentName: name },
  });
