import type { Random } from "../ports/system.ts";
import type { Reply, SetCookie } from "./reply.ts";
import type { Asked } from "./request.ts";

/** The word by which a browser is known again; one of another shape was not made by us. */
export const browserIn = (cookies: Readonly<Record<string, string>>): string | undefined =>
  /^[\w-]{43}$/.exec(cookies["browser"] ?? "")?.[0];

/** Remembers a browser for a year: what is asked for in it can be answered in it alone. */
export const browserCookie = (value: string): SetCookie => ({
  name: "browser",
  value,
  maxAge: 365 * 24 * 3600,
});

/**
 * A page with a form that asks for a code, in a browser that is known from now on: of a form that is sent
 * twice by a double click, each code has to work.
 */
export const toKnownBrowser = (
  { cookies }: Pick<Asked, "cookies">,
  random: Random,
  reply: Reply,
): Reply =>
  browserIn(cookies) === undefined ? { ...reply, cookies: [browserCookie(random.token())] } : reply;
