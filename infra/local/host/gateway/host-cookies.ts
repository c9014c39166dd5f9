import type { IncomingMessage } from "node:http";

// The host's own pages do without `hono`, which the installed package has only inside its bundles.

/** Returns "" for a cookie that was not sent. */
export function readCookie({ headers }: IncomingMessage, name: string): string {
  const pair = headers.cookie?.split(/;\s*/).find((one) => one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1) ?? "";
}

/** Formats a cookie that lasts a year. Its value must need no encoding. */
export const formatCookie = (name: string, value: string): string =>
  `${name}=${value}; Max-Age=31536000; Path=/; HttpOnly; SameSite=Lax`;
