import { closeSync, createReadStream } from "node:fs";
import type { ServerResponse } from "node:http";
import { pipeline } from "node:stream/promises";
import { escapeMarkup } from "#schemas/values/markup.ts";
import type { S3Error } from "./s3-error.ts";

/** A byte range of an open file. The code that sends it closes the descriptor. */
type FilePart = { readonly descriptor: number; readonly start: number; readonly length: number };

export type S3Response = {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | FilePart;
};

export const xmlResponse = (
  status: number,
  document: string,
  headers: Readonly<Record<string, string>> = {},
): S3Response => ({
  status,
  headers: { "content-type": "application/xml", ...headers },
  body: document,
});

export function errorResponse(error: S3Error, path: string, requestId: string): S3Response {
  const nodes: XmlNode[] = [
    ["Code", error.code],
    ["Message", error.message],
    ...Object.entries(error.details),
    ["Resource", path],
    ["RequestId", requestId],
  ];
  return xmlResponse(error.status, xmlDocument(["Error", nodes]), error.headers);
}

/** Writes the status, headers and body. The caller ends the response after draining the request. */
export async function writeS3Response(
  response: ServerResponse,
  { status, headers = {}, body }: S3Response,
  withBody: boolean,
): Promise<void> {
  const hasLength = status !== 204 && status !== 304;
  const length = typeof body === "object" ? body.length : Buffer.byteLength(body ?? "");
  response.writeHead(status, {
    ...(hasLength && { "content-length": String(length) }),
    ...headers,
  });
  if (typeof body === "object") return sendFile(response, body);
  if (withBody && hasLength && body) response.write(body);
  else response.flushHeaders();
}

async function sendFile(response: ServerResponse, { descriptor, start, length }: FilePart) {
  if (length === 0) {
    closeSync(descriptor);
    return;
  }
  const file = createReadStream("", { fd: descriptor, start, end: start + length - 1 });
  await pipeline(file, response, { end: false });
}

/** An XML element: its name, then its text or children. */
export type XmlNode = readonly [name: string, content: string | number | boolean | readonly XmlNode[]];

/** Serializes an XML document as S3 does. All text is escaped here. */
export function xmlDocument([name, content]: XmlNode, namespace?: string): string {
  const attribute = namespace === undefined ? "" : ` xmlns="${escapeMarkup(namespace)}"`;
  return `<?xml version="1.0" encoding="UTF-8"?>\n<${name}${attribute}>${serializeContent(content)}</${name}>`;
}

export const s3Namespace = "http://s3.amazonaws.com/doc/2006-03-01/";

const serializeContent = (content: XmlNode[1]): string =>
  typeof content === "object"
    ? content.map(([name, child]) => `<${name}>${serializeContent(child)}</${name}>`).join("")
    : escapeMarkup(String(content));
