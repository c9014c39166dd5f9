import { validateHeaderName, validateHeaderValue } from "node:http";
import { isRecord } from "../../is-record.ts";
import type { Reply } from "./reply.ts";

/**
 * Converts a Lambda result in payload format 2.0 to an HTTP reply, as an HTTP API does. Returns `undefined` if it is
 * malformed, which the client sees as a 500.
 */
export function parseHttpResult(payload: string): Reply | undefined {
  const result: unknown = JSON.parse(payload);
  if (!isRecord(result) || !("statusCode" in result)) {
    return { status: 200, headers: { "content-type": "application/json" }, body: payload };
  }
  const status = Number(result["statusCode"]);
  const headers = parseHeaders(result["headers"]);
  const cookies = parseCookies(result["cookies"]);
  const body = parseBody(result);
  const isValid = Number.isInteger(status) && status >= 200 && status <= 599;
  if (!isValid || !headers || !cookies || body === undefined) return undefined;
  return {
    status,
    headers: { "content-type": "text/plain;charset=UTF-8", ...headers },
    cookies,
    body,
  };
}

function parseBody({ body = "", isBase64Encoded }: Record<string, unknown>) {
  if (body === null) return "";
  if (typeof body !== "string") return undefined;
  return isBase64Encoded === true ? Buffer.from(body, "base64") : body;
}

function parseHeaders(value: unknown): Readonly<Record<string, string>> | undefined {
  if (value === undefined || value === null) return {};
  if (!isRecord(value)) return undefined;
  const entries = Object.entries(value).map(([name, content]) => [name.toLowerCase(), String(content)] as const);
  return entries.every(([name, content]) => isValidHeader(name, content)) ? Object.fromEntries(entries) : undefined;
}

function parseCookies(value: unknown): readonly string[] | undefined {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) return undefined;
  const texts = value.filter((cookie): cookie is string => typeof cookie === "string");
  const isValid = texts.length === value.length && texts.every((cookie) => isValidHeader("set-cookie", cookie));
  return isValid ? texts : undefined;
}

function isValidHeader(name: string, content: string) {
  try {
    validateHeaderName(name);
    validateHeaderValue(name, content);
    return true;
  } catch {
    return false;
  }
}
