import type { APIGatewayProxyEventV2 } from "aws-lambda";
import { parse } from "hono/utils/cookie";
import type { Language } from "#schemas/primitives.ts";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { InvalidInput } from "./pure/errors.ts";
import { cookiePrefix, readTrustedProxies } from "./setting.ts";
import { findVisitorAddress } from "./visitor-address.ts";

/** A parsed HTTP request. HEAD is treated as GET. `Params` names the path parameters that are read. */
export type ParsedRequest<Params = object> = {
  readonly method: "GET" | "POST";
  /** The raw path and query string. */
  readonly path: string;
  readonly params: Readonly<Params>;
  readonly query: URLSearchParams;
  /** The posted fields; empty on GET. */
  readonly form: URLSearchParams;
  readonly cookies: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** The caller's IPv4 address or IPv6 /48 prefix, which a household or an office shares. */
  readonly network: string;
  readonly language: Language;
  readonly wantsJson: boolean;
  /** The file of a posted form, for routes that take one. */
  readonly readUpload?: () => Promise<UploadResult>;
};

/** Whether the route accepts multipart forms. */
type BodyOptions = { readonly files: boolean };

/** Parses an HTTP API event. Throws `InvalidInput` for an unsupported method or a non-form body. */
export function parseHttpEvent(event: APIGatewayProxyEventV2, accepts: BodyOptions = { files: false }): ParsedRequest {
  const { method } = event.requestContext.http;
  if (!["GET", "HEAD", "POST"].includes(method)) throw new InvalidInput(`The method ${method} is not supported`);
  const cookies = parseCookies(event);
  const query = new URLSearchParams(event.rawQueryString);
  return {
    method: method === "POST" ? "POST" : "GET",
    path: event.rawPath + (event.rawQueryString ? `?${event.rawQueryString}` : ""),
    params: parsePathParams(event),
    query,
    form: parseFormBody(event, accepts),
    ...(accepts.files && { readUpload: () => parseUploadedFile(event) }),
    cookies,
    headers: event.headers,
    network: toNetworkPrefix(
      findVisitorAddress(event.requestContext.http.sourceIp, event.headers["x-forwarded-for"], readTrustedProxies()),
    ),
    language: cookies["language"] === "en" ? "en" : "vi",
    wantsJson: prefersJson(event.headers["accept"]),
  };
}

const toNetworkPrefix = (address: string): string =>
  address.includes(".") ? address : address.split(":").slice(0, 3).join(":");

/**
 * Returns our cookies by name. A cookie without the expected prefix is ignored, because another site may have set it.
 */
export function parseCookies(event: APIGatewayProxyEventV2): Record<string, string> {
  const prefix = cookiePrefix();
  const cookies = Object.entries(parse(event.cookies?.join(";") ?? ""));
  return Object.fromEntries(
    cookies.filter(([name]) => name.startsWith(prefix)).map(([name, value]) => [name.slice(prefix.length), value]),
  );
}

const parsePathParams = (event: APIGatewayProxyEventV2): Record<string, string> =>
  Object.fromEntries(
    Object.entries(event.pathParameters ?? {}).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );

const maxFormLength = 512 * 1024;

function parseFormBody(event: APIGatewayProxyEventV2, { files }: BodyOptions): URLSearchParams {
  if (event.requestContext.http.method !== "POST") return new URLSearchParams();
  const type = event.headers["content-type"] ?? "";
  if (files && type.startsWith("multipart/form-data")) return new URLSearchParams();
  if (!type.startsWith("application/x-www-form-urlencoded"))
    throw new InvalidInput("The request body is not a URL-encoded form");
  const body = event.isBase64Encoded ? Buffer.from(event.body ?? "", "base64").toString("utf8") : (event.body ?? "");
  if (body.length > maxFormLength) throw new InvalidInput(`The form body exceeds ${maxFormLength} characters`);
  return new URLSearchParams(body);
}

/** A parsed multipart form with its file in memory. The outcome is `none` if no file was sent. */
type UploadResult = { readonly fields: URLSearchParams } & (
  | { readonly outcome: "read"; readonly bytes: Uint8Array }
  | { readonly outcome: "none" | "too-large" }
);

/** Lambda's 6 MB event holds the body as base64, which leaves just over 4 MB for an uploaded file. */
export const maxFormUploadBytes = 4 * 1024 * 1024;

/** Reads the `file` field of a multipart form. Throws `InvalidInput` for any other body. */
export async function parseUploadedFile(
  event: Pick<APIGatewayProxyEventV2, "headers" | "body" | "isBase64Encoded">,
): Promise<UploadResult> {
  const type = event.headers["content-type"] ?? "";
  if (!type.startsWith("multipart/form-data")) throw new InvalidInput("The request body is not multipart/form-data");
  const body = Buffer.from(event.body ?? "", event.isBase64Encoded ? "base64" : "latin1");
  const form = await parseMultipart(body, type);
  const fields = new URLSearchParams();
  form.forEach((value, name) => {
    if (typeof value === "string") fields.append(name, value);
  });
  const file = form.get("file");
  if (!(file instanceof File) || file.size === 0) return { outcome: "none", fields };
  if (file.size > maxFormUploadBytes) return { outcome: "too-large", fields };
  return { outcome: "read", fields, bytes: new Uint8Array(await file.arrayBuffer()) };
}

async function parseMultipart(body: Buffer<ArrayBuffer>, type: string): Promise<FormData> {
  try {
    // Deprecated on servers because it buffers the whole body, which Lambda has already done.
    // oxlint-disable-next-line typescript/no-deprecated
    return await new Response(body, { headers: { "content-type": type } }).formData();
  } catch (cause) {
    throw new InvalidInput("The multipart body could not be parsed", { cause });
  }
}
