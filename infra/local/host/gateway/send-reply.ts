import type { IncomingMessage, ServerResponse } from "node:http";
import type { Reply } from "./reply.ts";

const bodilessStatuses = new Set([204, 205, 304]);

/** Sends a reply, omitting the body for HEAD and for statuses that have none. */
export function sendReply(
  request: IncomingMessage,
  response: ServerResponse,
  { status, headers, cookies = [], body }: Reply,
): void {
  const { "content-length": _ignored, "transfer-encoding": _never, ...otherHeaders } = headers;
  const length = bodilessStatuses.has(status) ? {} : { "content-length": Buffer.byteLength(body) };
  response.writeHead(status, {
    ...otherHeaders,
    ...length,
    ...(cookies.length > 0 && { "set-cookie": [...cookies] }),
  });
  if (request.method === "HEAD" || bodilessStatuses.has(status)) response.end();
  else response.end(body);
}
