import type { IncomingMessage } from "node:http";
import type { Language } from "#schemas/primitives.ts";

/** Returns "" for a cookie that was not sent. */
export function readCookie({ headers }: IncomingMessage, name: string): string {
  const pair = headers.cookie?.split(/;\s*/).find((one) => one.startsWith(`${name}=`));
  return pair?.slice(name.length + 1) ?? "";
}

/** The language switch decides. Before it is used, a browser that does not ask for Vietnamese gets English. */
export function readLanguage(request: IncomingMessage): Language {
  const chosen = readCookie(request, "language");
  if (chosen === "en" || chosen === "vi") return chosen;
  const [preferred = ""] = request.headers["accept-language"]?.trim().split(/[-,;]/) ?? [];
  return ["", "*", "vi"].includes(preferred.toLowerCase()) ? "vi" : "en";
}
