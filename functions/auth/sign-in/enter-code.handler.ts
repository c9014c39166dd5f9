import * as providers from "#functions/adapters/providers.ts";
import type { KeptInput } from "#functions/platform/forms/kept-input.rules.ts";
import { readCarriedInput } from "#functions/platform/forms/kept-input.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { readConsent } from "#functions/platform/pure/consent.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { readBrowserId, withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { ResendPage } from "#functions/serving/middleware/resend.page.tsx";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { mayStaySignedIn } from "#schemas/auth/long-sign-in.rules.ts";
import { signInLinkTtlSeconds } from "#schemas/auth/web-session.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { predatesAddressChange } from "../one-time-code.ts";
import { startWebSession } from "../start-web-session.ts";
import { EnterCodePage } from "./sign-in.page.tsx";
import { isLongSecret, sanitiseLinkCode, codeRateLimits, parseCode, signInTtlSeconds } from "./sign-in.rules.ts";

const dependencies = [providers.clock, providers.random, providers.registry, providers.webSessions];
type CodeDeps = DepsFrom<typeof dependencies>;

type Redemption =
  | { readonly person: Person; readonly returnTo: string }
  | { readonly refused: "code" | "elsewhere" | "tooOften" };

/**
 * Verifies an emailed sign-in code and starts a session. The emailed link only prefills the form, so that email
 * scanners cannot sign anyone in.
 */
export async function enterCode(deps: CodeDeps, request: PageRequest): Promise<Reply> {
  const { pageContext, method, query, form, cookies } = request;
  const browser = readBrowserId(cookies);
  const formInput = method === "GET" ? sanitiseLinkCode(query.get("code")) : (form.get("code") ?? "");
  const kept = readCarriedInput(request);
  // The emailed link was opened in another tab.
  if (kept && pageContext.viewer) return htmlReply(pageContext, ResendPage, { kept });

  const wantsToStay = method === "GET" ? undefined : form.get("stay") === "yes";
  const pageProps = {
    kept,
    wantsToStay,
    isKnownBrowser: browser !== undefined,
    formInput,
    email: form.get("email") ?? "",
    returnTo: sameSitePath(form.get("to")),
  };
  if (method === "GET") {
    const reply = await htmlReply(pageContext, EnterCodePage, pageProps);
    // A link with a long secret is tied to no browser yet. The cookie lets the first one that uses it repeat it.
    return isLongSecret(formInput) ? withBrowserCookie(request, deps.random, reply) : reply;
  }

  const consent = readConsent(form);
  if (consent === "missing") return htmlReply(pageContext, EnterCodePage, { ...pageProps, consent }, 422);

  const redemption = await redeemCode(deps, formInput, browser);
  if ("refused" in redemption) {
    const { refused } = redemption;
    return htmlReply(pageContext, EnterCodePage, { ...pageProps, refused }, refused === "tooOften" ? 429 : 422);
  }

  const { person, returnTo } = redemption;
  const isLong = wantsToStay === true && (await allowsLongSignIn(deps, person, formInput));
  const redirect = await startWebSession(deps, request, person, returnTo, { isLong });
  return kept ? offerKeptInput(pageContext, kept, redirect) : redirect;
}

/** A link with a long secret works in any browser, and its page has no box. */
async function allowsLongSignIn({ clock, registry }: CodeDeps, person: Person, code: string): Promise<boolean> {
  return !isLongSecret(code) && mayStaySignedIn(await registry.listTermsByPerson(person.id), toLocalDate(clock.now()));
}

async function redeemCode(deps: CodeDeps, code: string, browser: string | undefined): Promise<Redemption> {
  const parsed = parseCode(code, browser);
  if ("refused" in parsed) return { refused: parsed.refused };

  const rateLimitKey = `codes typed by ${browser ?? ""}`;
  if (parsed.guessable && !(await deps.webSessions.tryConsumeRateLimit(rateLimitKey, codeRateLimits.code))) {
    return { refused: "tooOften" };
  }

  const grant = await deps.webSessions.consumePendingSignIn(parsed.secret, browser);
  const person = grant?.email && (await deps.registry.findPersonByEmail(grant.email));
  if (!grant || !person) return { refused: "code" };

  const ttlSeconds = parsed.guessable ? signInTtlSeconds : signInLinkTtlSeconds;
  if (predatesAddressChange(grant, ttlSeconds, person)) return { refused: "code" };
  return { person, returnTo: grant.returnTo };
}

/** Replaces the redirect of a new session with the form that sends the unsent submission again. */
async function offerKeptInput(pageContext: PageContext, kept: KeptInput, { cookies = [] }: Reply): Promise<Reply> {
  const signedIn = { ...pageContext, csrfToken: createCsrfToken(cookies[0]?.value ?? "") };
  return { ...(await htmlReply(signedIn, ResendPage, { kept })), cookies };
}

export const handler = page({
  name: "enter-code",
  for: "everyone",
  run: inject(dependencies, enterCode),
});
