import type { IncomingMessage } from "node:http";
import type { BodySource } from "./body-source.ts";
import { S3Error } from "./s3-error.ts";

/** A parsed S3 request, not yet authenticated. */
export type S3Request = {
  readonly method: string;
  /** Decoded but not normalized, with its leading slash: `..` is an ordinary segment. */
  readonly path: string;
  readonly bucket: string;
  readonly key: string;
  readonly query: readonly (readonly [name: string, value: string])[];
  /** Keyed by lower-case name. */
  readonly headers: ReadonlyMap<string, string>;
  readonly body: BodySource;
};

/** In UTF-8. */
const maxKeyBytes = 1024;

/** Parses the path-style URL and the headers of an S3 request. */
export function parseS3Request(incoming: IncomingMessage, body: BodySource): S3Request {
  const [rawPath = "", ...rest] = (incoming.url ?? "").split("?");
  const path = decodeComponent(rawPath);
  if (!path.startsWith("/")) throw invalidUri();
  const slash = path.indexOf("/", 1);
  const key = slash < 0 ? "" : path.slice(slash + 1);
  requireKeyLength(key);
  return {
    method: incoming.method ?? "",
    path,
    bucket: path.slice(1, slash < 0 ? undefined : slash),
    key,
    query: parseQuery(rest.join("?")),
    headers: new Map(Object.entries(incoming.headers).map(([name, value]) => [name, [value].flat().join(",")])),
    body,
  };
}

/** Throws if an object key exceeds 1,024 bytes or contains NUL. */
export function requireKeyLength(key: string): void {
  const size = Buffer.byteLength(key);
  if (size > maxKeyBytes) {
    throw new S3Error("KeyTooLongError", "Your key is too long", {
      details: { Size: size, MaxSizeAllowed: maxKeyBytes },
    });
  }
  if (key.includes("\0")) throw invalidUri();
}

/** Returns the first value of a query parameter. */
export const queryValue = ({ query }: Pick<S3Request, "query">, name: string) =>
  query.find(([found]) => found === name)?.[1];

const parseQuery = (query: string) =>
  query
    .split("&")
    .filter((part) => part !== "")
    .map((part) => {
      const [name = "", ...value] = part.replaceAll("+", " ").split("=");
      return [decodeComponent(name), decodeComponent(value.join("="))] as const;
    });

function decodeComponent(text: string) {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalidUri();
  }
}

const invalidUri = () => new S3Error("InvalidURI", "Couldn't parse the specified URI.");
