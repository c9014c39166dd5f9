/*
 * The functions know only the address that the host prints. A visitor may reach the host at another loopback name or
 * through a forwarded port, so outside server mode the gateway translates between the two, as a reverse proxy would.
 * Emails, documents and JSON keep the printed address.
 */

import type { IncomingHttpHeaders } from "node:http";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Reply } from "./reply.ts";

const loopbackHost = /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/u;

/** An address that a page uses, also inside the mailbox's escaped frame. Users' text and other fields do not match. */
const usedAddress =
  /(\s(?:href|src|action)=(?:"|&quot;)|name="success_action_redirect" value=")(http:\/\/[^/"\s]+)\//gu;

export function isLoopbackHost(host: string): boolean {
  return loopbackHost.test(host);
}

/** Undefined unless the request names a loopback host. */
export function findVisitorOrigin({ host = "" }: IncomingHttpHeaders): string | undefined {
  return isLoopbackHost(host) ? `http://${host}` : undefined;
}

/** Only the request's own origin is translated. Another loopback origin is another site, and stays refused. */
export function toPrintedOrigin(headers: IncomingHttpHeaders, printedUrl: string): IncomingHttpHeaders {
  const isOwnOrigin = headers.origin !== undefined && headers.origin === findVisitorOrigin(headers);
  return isOwnOrigin ? { ...headers, origin: printedUrl } : headers;
}

/** Points a reply's redirect, links and forms at the address that the visitor used. */
export function toVisitorOrigin(reply: Reply, requestHeaders: IncomingHttpHeaders, printedUrl: string): Reply {
  const origin = findVisitorOrigin(requestHeaders);
  if (origin === undefined || origin === printedUrl) return reply;

  const { location, "content-type": type = "", "content-encoding": encoding } = reply.headers;
  if (location?.startsWith(`${printedUrl}/`) === true)
    return { ...reply, headers: { ...reply.headers, location: origin + location.slice(printedUrl.length) } };
  if (!type.startsWith("text/html")) return reply;

  const isGzipped = encoding === "gzip";
  const html = (isGzipped ? gunzipSync(reply.body) : reply.body).toString();
  const translated = html.replaceAll(usedAddress, (whole, attribute: string, address: string) =>
    address === printedUrl ? `${attribute}${origin}/` : whole,
  );
  return { ...reply, body: isGzipped ? gzipSync(translated) : translated };
}
