import type { Reply, SetCookie } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import type { Random } from "#functions/ports/system.ts";

/** Returns the browser id from the `browser` cookie, or undefined if it is missing or malformed. */
export const readBrowserId = (cookies: Readonly<Record<string, string>>): string | undefined =>
  /^[\w-]{43}$/.exec(cookies["browser"] ?? "")?.[0];

/**
 * Builds the one-year cookie that identifies a browser. A one-time code works only in the browser that requested it.
 */
export const buildBrowserCookie = (value: string): SetCookie => ({
  name: "browser",
  value,
  maxAge: 365 * 24 * 3600,
});

/**
 * Adds a browser id cookie to a reply if the request had none. The cookie is set with the form that requests a code, so
 * that both codes work if a double click submits it twice.
 */
export const withBrowserCookie = ({ cookies }: Pick<ParsedRequest, "cookies">, random: Random, reply: Reply): Reply =>
  readBrowserId(cookies) === undefined ? { ...reply, cookies: [buildBrowserCookie(random.token())] } : reply;
