import type { IncomingMessage } from "node:http";
import type { Language } from "#schemas/primitives.ts";
import { formatCookie, readCookie } from "./host-cookies.ts";
import type { Reply } from "./reply.ts";

/** The language switch decides. Before it is used, a browser that does not ask for Vietnamese gets English. */
export function readLanguage(request: IncomingMessage): Language {
  const chosen = readCookie(request, "language");
  if (chosen === "en" || chosen === "vi") return chosen;
  const [preferred = ""] = request.headers["accept-language"]?.trim().split(/[-,;]/) ?? [];
  return ["", "*", "vi"].includes(preferred.toLowerCase()) ? "vi" : "en";
}

export const languageCookie = (language: Language): string => formatCookie("language", language);

/** The product's pages know only the cookie, so a local page stores the English that the browser asked for. */
export function keepEnglish(request: IncomingMessage, reply: Reply): Reply {
  const isPage = reply.status === 303 || reply.headers["content-type"]?.startsWith("text/html") === true;
  const isUnstored = readCookie(request, "language") === "" && readLanguage(request) === "en";
  if (!isPage || !isUnstored) return reply;
  return { ...reply, cookies: [...new Set([...(reply.cookies ?? []), languageCookie("en")])] };
}
