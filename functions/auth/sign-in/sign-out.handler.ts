import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { isValidCsrfToken } from "#functions/serving/http/authentication.ts";
import { readBrowserId } from "#functions/serving/http/browser-cookie.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";

const dependencies = [providers.webSessions];

/**
 * Signs the user out and deletes the stored session, so that a copied cookie stops working too. It also ends her 30-day
 * sign-ins on other devices, which is the remedy for a lost phone.
 */
export async function signOut(
  { webSessions }: DepsFrom<typeof dependencies>,
  { pageContext, form, cookies }: PageRequest,
): Promise<Reply> {
  // Without a viewer, the user has already signed out, for example in another tab.
  if (pageContext.viewer) {
    const session = cookies["session"] ?? "";
    if (!isValidCsrfToken(session, form.get("nonce")))
      throw new Forbidden("The sign-out form has an invalid CSRF token");
    await webSessions.end(session);
    // Otherwise Back would sign the person in again on a shared computer.
    const browser = readBrowserId(cookies);
    if (browser !== undefined) await webSessions.forgetUsedCode(browser);
    // Last, so that a failed search cannot leave this browser signed in.
    await webSessions.endLongSignIns(pageContext.viewer.person);
  }
  const reply = seeOther(routes.home(), [{ name: "session", value: "", maxAge: 0 }]);
  // Deletes the drafts on this device.
  return { ...reply, headers: { ...reply.headers, "clear-site-data": '"storage"' } };
}

export const handler = page({
  name: "sign-out",
  for: "everyone",
  run: inject(dependencies, signOut),
});
