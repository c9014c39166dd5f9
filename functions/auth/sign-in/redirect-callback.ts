import { page } from "../../platform/page.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";

/** The first release's OpenID Connect callback. Its `code` is ignored: sign-in starts again by email. */
const redirectCallback = (): Promise<Reply> => Promise.resolve(seeOther("/sign-in"));

export const handler = page({
  name: "redirect-callback",
  for: "everyone",
  run: redirectCallback,
});
