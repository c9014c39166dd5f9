import type { RequestListener } from "node:http";
import { isLoopbackHost } from "./visitor-origin.ts";

/**
 * Warns once, on stderr, when a proxy serves the host under another name. Passkeys are bound to `localhost`, and a
 * browser refuses them anywhere else without telling the host.
 */
export function warnOfOtherHostName(listener: RequestListener): RequestListener {
  let hasWarned = false;
  return (request, response) => {
    const name = String(request.headers["x-forwarded-host"] ?? request.headers.host ?? "localhost");
    if (!hasWarned && !isLoopbackHost(name)) {
      hasWarned = true;
      console.error(
        `suy-ton: a request named the host ${JSON.stringify(name.slice(0, 100))}. Passkeys and emailed links are bound to the host name localhost and do not work under another.`,
      );
    }
    listener(request, response);
  };
}
