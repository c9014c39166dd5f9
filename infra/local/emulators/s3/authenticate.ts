import type { Access, Caller } from "../../access.ts";
import { S3Error } from "./s3-error.ts";
import { queryValue, type S3Request } from "./s3-request.ts";
import { signatureAlgorithm, parseCredential, sha256, verifySigner, parseSigningTime } from "./signature.ts";

/** The caller of a verified S3 request, and the payload hash that they signed. */
export type Authentication = {
  readonly caller: Caller;
  /** A hex SHA-256 digest, or a placeholder such as `UNSIGNED-PAYLOAD`. */
  readonly payload: string;
};

type AuthDeps = {
  readonly access: Access;
  readonly now: () => number;
  readonly recentlySkippedMs?: (() => number) | undefined;
};

type SignatureFields = {
  readonly credential: string;
  readonly date: string;
  readonly signedHeaders: readonly string[];
  readonly signature: string;
  readonly payload: string;
};

const minuteMs = 60_000;
const maxClockSkewMs = 15 * minuteMs;
const maxExpirySeconds = 604_800;

/** Verifies an S3 request's SigV4 signature, from the Authorization header or a presigned query. */
export function authenticate(request: S3Request, deps: AuthDeps): Authentication {
  const header = request.headers.get("authorization");
  const inQuery = request.query.some(([name]) => /^x-amz-(algorithm|signature)$/i.test(name));
  if (header !== undefined && inQuery) {
    throw new S3Error("InvalidArgument", "Only one auth mechanism allowed");
  }
  if (header !== undefined) return authenticateHeader(request, header, deps);
  if (inQuery) return authenticateQuery(request, deps);
  throw new S3Error("AccessDenied", "Access Denied");
}

function authenticateHeader(request: S3Request, header: string, deps: AuthDeps) {
  const [, credential, signedHeaders, signature] =
    /^AWS4-HMAC-SHA256 +Credential=([^,\s]+), *SignedHeaders=([^,\s]+), *Signature=([^,\s]+)$/.exec(header) ?? [];
  if (!credential || !signedHeaders || !signature) {
    throw new S3Error("AuthorizationHeaderMalformed", "The authorization header is malformed");
  }

  const payload = request.headers.get("x-amz-content-sha256");
  if (payload === undefined) {
    throw new S3Error("InvalidRequest", "Missing required header for this request: x-amz-content-sha256");
  }

  const date = request.headers.get("x-amz-date") ?? "";
  const time = parseSigningTime(date);
  if (time === undefined) {
    throw new S3Error("AccessDenied", "AWS authentication requires a valid Date or x-amz-date header");
  }
  checkClockSkew(time, deps);

  const signatureFields = {
    credential,
    date,
    signedHeaders: signedHeaders.split(";"),
    signature,
    payload,
  };
  return verifySignature(request, signatureFields, deps, "AuthorizationHeaderMalformed");
}

function checkClockSkew(signedAtMs: number, deps: AuthDeps): void {
  // The virtual clock may have jumped since the request was signed. That is not the client's skew.
  const ageMs = deps.now() - signedAtMs;
  if (ageMs < -maxClockSkewMs || ageMs > maxClockSkewMs + (deps.recentlySkippedMs?.() ?? 0)) {
    throw new S3Error(
      "RequestTimeTooSkewed",
      "The difference between the request time and the current time is too large.",
      { details: { ServerTime: new Date(deps.now()).toISOString() } },
    );
  }
}

function authenticateQuery(request: S3Request, deps: AuthDeps) {
  const value = (name: string) => queryValue(request, `X-Amz-${name}`) ?? "";
  const malformed = (message: string) => new S3Error("AuthorizationQueryParametersError", message);
  const date = value("Date");
  const time = parseSigningTime(date);
  const seconds = value("Expires");

  if (value("Algorithm") !== signatureAlgorithm) {
    throw malformed(`X-Amz-Algorithm only supports "${signatureAlgorithm}"`);
  }
  if (time === undefined) throw malformed("X-Amz-Date must be in the ISO8601 Long Format");
  if (!/^\d{1,6}$/.test(seconds) || Number(seconds) < 1 || Number(seconds) > maxExpirySeconds) {
    throw malformed("X-Amz-Expires must be between 1 and 604800 seconds");
  }

  const payload = request.headers.get("x-amz-content-sha256") ?? value("Content-Sha256");
  const signatureFields = {
    credential: value("Credential"),
    date,
    signedHeaders: value("SignedHeaders").split(";"),
    signature: value("Signature"),
    payload: payload === "" ? "UNSIGNED-PAYLOAD" : payload,
  };
  const authentication = verifySignature(request, signatureFields, deps, "AuthorizationQueryParametersError");

  checkValidityPeriod(time, seconds, deps);
  return authentication;
}

function checkValidityPeriod(signedAtMs: number, seconds: string, deps: AuthDeps): void {
  if (deps.now() < signedAtMs - maxClockSkewMs) throw new S3Error("AccessDenied", "Request is not yet valid");
  if (deps.now() > signedAtMs + Number(seconds) * 1000) {
    throw new S3Error("AccessDenied", "Request has expired", {
      details: { "X-Amz-Expires": seconds, ServerTime: new Date(deps.now()).toISOString() },
    });
  }
}

function verifySignature(
  request: S3Request,
  { credential: text, date, signedHeaders, signature, payload }: SignatureFields,
  { access }: AuthDeps,
  malformed: "AuthorizationHeaderMalformed" | "AuthorizationQueryParametersError",
): Authentication {
  const credential = parseCredential(text);
  if (credential?.day !== date.slice(0, 8)) {
    throw new S3Error(malformed, "The credential is malformed or of another day");
  }
  requireSignedHeaders(request, signedHeaders);

  const canonical = canonicalRequest(request, signedHeaders, payload);
  const stringToSign = [signatureAlgorithm, date, credential.scope, sha256(canonical)].join("\n");
  return { caller: verifySigner({ access, credential, stringToSign, signature }), payload };
}

const canonicalRequest = (
  { method, path, query, headers }: S3Request,
  signedHeaders: readonly string[],
  payload: string,
): string =>
  [
    method,
    path.split("/").map(uriEncode).join("/"),
    query
      .filter(([name]) => name !== "X-Amz-Signature")
      .map(([name, value]) => [uriEncode(name), uriEncode(value)] as const)
      .sort(([a, x], [b, y]) => (a === b ? compareStrings(x, y) : compareStrings(a, b)))
      .map((pair) => pair.join("="))
      .join("&"),
    ...signedHeaders.map((name) => `${name}:${normalizeWhitespace(headers.get(name) ?? "")}`),
    "",
    signedHeaders.join(";"),
    payload,
  ].join("\n");

/** Throws if `host` or an `x-amz-` header is present but unsigned. */
function requireSignedHeaders({ headers }: S3Request, signedHeaders: readonly string[]): void {
  const mustBeSigned = (name: string) =>
    name === "host" || (name.startsWith("x-amz-") && name !== "x-amz-content-sha256");
  const unsigned = [...headers.keys()].filter((name) => mustBeSigned(name) && !signedHeaders.includes(name));
  if (unsigned.length === 0) return;
  throw new S3Error("AccessDenied", "There were headers present in the request which were not signed", {
    details: { HeadersNotSigned: unsigned.join(", ") },
  });
}

const uriEncode = (text: string) =>
  encodeURIComponent(text).replace(/[!'()*]/g, (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`);

const compareStrings = (a: string, b: string) => (a < b ? -1 : Number(a > b));

const normalizeWhitespace = (value: string) => value.trim().replace(/\s+/g, " ");
