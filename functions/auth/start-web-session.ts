import { seeOther, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { readBrowserId } from "#functions/serving/http/browser-cookie.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { longSignInSeconds, webSessionSeconds } from "#schemas/auth/web-session.ts";
import type { Person } from "#schemas/registry/registry.ts";

/** Placeholder browser id that records that an address has signed in from any browser. */
const anyBrowser = "any";

/** Returns whether the person's email address has been used to sign in within the past year. */
export const hasSignedIn = (
  { webSessions }: Pick<Deps, "webSessions">,
  { email }: Pick<Person, "email">,
): Promise<boolean> => webSessions.isKnownBrowser(anyBrowser, email);

/** Starts a web session for an authenticated person and redirects to `returnTo` with the session cookie. */
export async function startWebSession(
  { webSessions }: Pick<Deps, "webSessions">,
  { cookies }: PageRequest,
  person: Person,
  returnTo: string,
  { isLong }: { readonly isLong: boolean } = { isLong: false },
): Promise<Reply> {
  // End any existing session: a browser is signed in as one person at a time.
  if (cookies["session"]) await webSessions.end(cookies["session"]);
  const browsers = [anyBrowser, readBrowserId(cookies)].filter((id) => id !== undefined);
  const sessionToken = await webSessions.start(person, [...new Set(browsers)], { isLong });
  const maxAge = isLong ? longSignInSeconds : webSessionSeconds;
  return seeOther(returnTo, [{ name: "session", value: sessionToken, maxAge }]);
}
