import { Language } from "../../../schemas/primitives.ts";
import { openRoute } from "../open-route.ts";
import { sameSitePath } from "../pure/same-site-path.ts";
import { languageCookie, seeOther, type Reply } from "../reply.ts";
import type { Asked } from "../request.ts";

/** Remembers a language in the browser and goes back to the page, on this site only. */
export const switchLanguage = ({ form }: Asked): Reply => {
  const to = sameSitePath(form.get("to"));
  const { data: language } = Language.safeParse(form.get("language"));
  return seeOther(to, language ? [languageCookie(language)] : []);
};

export const handler = openRoute({ name: "switch-language", run: switchLanguage });
