import * as providers from "#functions/adapters/providers.ts";
import { readCarriedInput } from "#functions/platform/forms/kept-input.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { readConsent } from "#functions/platform/pure/consent.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { readBrowserId, withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { ResendPage } from "#functions/serving/middleware/resend.page.tsx";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import { startWebSession } from "../start-web-session.ts";
import { EnterCodePage } from "./sign-in.page.tsx";
import { isLongSecret, sanitiseLinkCode, codeRateLimits, parseCode } from "./sign-in.rules.ts";

const dependencies = [providers.random, providers.registry, providers.webSessions];

/**
 * Verifies an emailed sign-in code and starts a session. The emailed link only prefills the form, so that email
 * scanners cannot sign anyone in.
 */
export async function enterCode(deps: DepsFrom<typeof dependencies>, request: PageRequest): Promise<Reply> {
  const { pageContext, method, query, form, cookies } = request;
  const browser = readBrowserId(cookies);
  const formInput = method === "GET" ? sanitiseLinkCode(query.get("code")) : (form.get("code") ?? "");
  const kept = readCarriedInput(request);
  // The emailed link was opened in another tab.
  if (kept && pageContext.viewer) return htmlReply(pageContext, ResendPage, { kept });
  const pageProps = {
    kept,
    isKnownBrowser: browser !== undefined,
    formInput,
    email: form.get("email") ?? "",
    returnTo: sameSitePath(form.get("to")),
  };
  if (method === "GET") {
    const reply = await htmlReply(pageContext, EnterCodePage, pageProps);
    // No browser requested such a link. The cookie lets the one that uses it repeat it.
    return isLongSecret(formInput) ? withBrowserCookie(request, deps.random, reply) : reply;
  }
  const consent = readConsent(form);
  if (consent === "missing") return htmlReply(pageContext, EnterCodePage, { ...pageProps, consent }, 422);

  const refuse = async (refused: "code" | "elsewhere" | "tooOften") =>
    htmlReply(pageContext, EnterCodePage, { ...pageProps, refused }, refused === "tooOften" ? 429 : 422);
  const parsed = parseCode(formInput, browser);
  if ("refused" in parsed) return refuse(parsed.refused);
  const rateLimitKey = `codes typed by ${browser ?? ""}`;
  if (parsed.guessable && !(await deps.webSessions.tryConsumeRateLimit(rateLimitKey, codeRateLimits.code))) {
    return refuse("tooOften");
  }
  const grant = await deps.webSessions.consumePendingSignIn(parsed.secret, browser);
  // Look the person up by address, so that the code is void if their address has changed since.
  const person = grant?.email && (await deps.registry.findPersonByEmail(grant.email));
  if (!grant || !person) return refuse("code");
  const redirect = await startWebSession(deps, request, person, grant.returnTo);
  if (!kept) return redirect;
  const { cookies: sessionCookies = [] } = redirect;
  const signedIn = { ...pageContext, csrfToken: createCsrfToken(sessionCookies[0]?.value ?? "") };
  return {
    ...(await htmlReply(signedIn, ResendPage, { kept })),
    cookies: sessionCookies,
  };
}

export const handler = page({
  name: "enter-code",
  for: "everyone",
  run: inject(dependencies, enterCode),
});
