import { gzipSync } from "node:zlib";
import type { APIGatewayProxyEventV2, APIGatewayProxyStructuredResultV2 } from "aws-lambda";
import { serialize } from "hono/utils/cookie";
import type { Reply, SetCookie } from "#functions/platform/reply.ts";
import { cookiePrefix } from "#functions/platform/setting.ts";

/** A response in the format of API Gateway's HTTP API. */
export type HttpResponse = APIGatewayProxyStructuredResultV2;

/** Shorter text fits into one packet uncompressed. */
const maxUncompressedLength = 1000;

/**
 * Serialises a reply. Text is gzipped if the client accepts that; files are already compressed. Nothing may be cached
 * unless the reply sets its own `cache-control`.
 */
export function toHttpResponse(reply: Reply, { headers }: Pick<APIGatewayProxyEventV2, "headers">): HttpResponse {
  const prefix = cookiePrefix();
  const isText = typeof reply.body === "string";
  const acceptsGzip = (headers["accept-encoding"] ?? "").includes("gzip");
  const shouldCompress = isText && acceptsGzip && reply.body.length > maxUncompressedLength;
  const body = shouldCompress ? gzipSync(reply.body) : reply.body;

  return {
    statusCode: reply.status,
    headers: {
      "cache-control": "no-store",
      ...(isText && { vary: "accept-encoding" }),
      ...(shouldCompress && { "content-encoding": "gzip" }),
      ...reply.headers,
    },
    cookies: (reply.cookies ?? []).map((cookie) => serialiseCookie(cookie, prefix)),
    body: typeof body === "string" ? body : Buffer.from(body).toString("base64"),
    isBase64Encoded: typeof body !== "string",
  };
}

const serialiseCookie = ({ name, value, maxAge, readableByScript = false }: SetCookie, prefix: string): string =>
  serialize(prefix + name, value, {
    path: "/",
    maxAge,
    httpOnly: !readableByScript,
    sameSite: "Lax",
    secure: prefix !== "",
  });
