import { languageCookie, seeOther, type Reply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { Language } from "#schemas/primitives.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import { openRoute } from "../http/open-route.ts";

/** Stores the chosen language in a cookie and redirects back to the page, on this site only. */
export function switchLanguage({ form }: ParsedRequest): Reply {
  const to = sameSitePath(form.get("to"));
  const { data: language } = Language.safeParse(form.get("language"));
  return seeOther(to, language ? [languageCookie(language)] : []);
}

export const handler = openRoute({ name: "switch-language", run: switchLanguage });
