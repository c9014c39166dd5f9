import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { page } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";

/**
 * Handles the first release's OpenID Connect callback URL. Its `code` is ignored; the user is redirected to sign in by
 * email.
 */
const redirectCallback = (): Promise<Reply> => Promise.resolve(seeOther(routes.signIn()));

export const handler = page({
  name: "redirect-callback",
  for: "everyone",
  run: redirectCallback,
});
