import * as providers from "#functions/adapters/providers.ts";
import { readCarriedInput } from "#functions/platform/forms/kept-input.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { htmlReply, seeOther, type Reply } from "#functions/platform/reply.ts";
import { signInForm } from "#functions/platform/site/sign-in-form.rules.ts";
import { buildBrowserCookie, readBrowserId, withBrowserCookie } from "#functions/serving/http/browser-cookie.ts";
import { ResendPage } from "#functions/serving/middleware/resend.page.tsx";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import { sendOneTimeCode, sendPublicMail, checkCodeLimits } from "../one-time-code.ts";
import { resendGuestLinks } from "./resend-guest-links.ts";
import { notRegisteredMail, signInCodeMail } from "./sign-in.mails.ts";
import { signInMessages } from "./sign-in.messages.ts";
import { RequestCodePage, EnterCodePage } from "./sign-in.page.tsx";
import { publicMailLimits, signInTtlSeconds } from "./sign-in.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.pause,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.taskSources,
  providers.webSessions,
];

type SignInDeps = DepsFrom<typeof dependencies>;

type SignInAttempt = {
  readonly email: string;
  readonly returnTo: string;
  /** The input of a form that was posted without a session, to be sent again after the sign-in. */
  readonly kept: ReturnType<typeof readCarriedInput>;
  /** The box to stay signed in, if a new code was requested from the code's page. */
  readonly wantsToStay: boolean | undefined;
};

/** Longer than sending an email takes, so that the response time does not reveal who is registered. */
const minResponseMs = 1_000;

/**
 * Emails a sign-in code to a registered address. An unregistered address receives an email saying so, which keeps the
 * response identical for both, even when the mail service is down.
 */
export async function requestSignInCode(deps: SignInDeps, request: PageRequest): Promise<Reply> {
  const { pageContext, method, query, form, cookies } = request;
  const returnTo = sameSitePath((method === "GET" ? query : form).get("to"));
  if (method === "GET" && pageContext.viewer) return seeOther(returnTo);
  const kept = readCarriedInput(request);
  if (kept && pageContext.viewer) return htmlReply(pageContext, ResendPage, { kept });

  const { language } = pageContext;
  const definition = signInForm(language, signInMessages[language].errors.address);
  const isFromCodePage = form.has("code");
  const wantsToStay = isFromCodePage || form.has("stay") ? form.get("stay") === "yes" : undefined;
  const pageProps = { returnTo, kept, wantsToStay };
  // The code's page does not know the address if it was opened from the email.
  if (isFromCodePage && form.get("email") === "")
    return htmlReply(pageContext, RequestCodePage, { ...pageProps, form: definition.blank() });

  const reply = await serveForm(request, {
    form: definition,
    render: (state) => RequestCodePage({ ...pageProps, form: state }),
    save: ({ email }) => sendCode(deps, request, { ...pageProps, email }),
  });
  return method === "GET" ? withBrowserCookie({ cookies }, deps.random, reply) : reply;
}

/** Sends the code within the rate limits, and shows the page that asks for it. */
async function sendCode(deps: SignInDeps, { pageContext, cookies, network }: PageRequest, attempt: SignInAttempt) {
  const { email, returnTo } = attempt;
  const messages = signInMessages[pageContext.language].errors;
  // Before the limits, so that attempts during a hold do not lock anyone out after it.
  if (await deps.mailer.isHeld()) return { errors: { email: messages.held }, status: 503 };

  const browser = readBrowserId(cookies) ?? deps.random.token();
  const limit = await checkCodeLimits(deps, { browser, email, network });
  if (limit === "tooOften") return { errors: { email: messages.tooOften }, status: 429 };

  const isCrowded = limit === "crowded";
  const [isSent] = await Promise.all([
    sendSignInMail(deps, { browser, email, network, returnTo, isCrowded }),
    deps.pause(minResponseMs),
  ]);
  // While crowded, an unknown address gets no email, so a failure must not show either.
  if (!isSent && !isCrowded) return { errors: { email: messages.notSent }, status: 503 };

  const codePage = await htmlReply(
    { ...pageContext, path: routes.signInCode() },
    EnterCodePage,
    { ...attempt, isKnownBrowser: true, isCrowded },
    isCrowded ? 429 : 200,
  );
  return { ...codePage, cookies: [buildBrowserCookie(browser)] };
}

type SignInRequest = {
  readonly browser: string;
  readonly email: string;
  readonly network: string;
  readonly returnTo: string;
  readonly isCrowded: boolean;
};

/** Sends the sign-in code, or the "not registered" email. Returns whether the mail service accepted it. */
async function sendSignInMail(
  deps: SignInDeps,
  { browser, email, network, returnTo, isCrowded }: SignInRequest,
): Promise<boolean> {
  const { publicUrl, random, hasher } = deps;
  const person = await deps.registry.findPersonByEmail(email);
  if (isCrowded) {
    const { registered } = publicMailLimits;
    if (!person || !(await deps.webSessions.tryConsumeRateLimit("registered mail", registered))) return false;
  }

  if (!person) {
    const id = `sign-in-${hasher(random.token()).slice(0, 16)}`;
    const [isSent] = await Promise.all([
      sendPublicMail(deps, network, notRegisteredMail(id, email, publicUrl)),
      resendGuestLinks(deps, email),
    ]);
    return isSent;
  }

  return sendOneTimeCode(deps, browser, {
    grant: { email: person.email, returnTo },
    network,
    ttlSeconds: signInTtlSeconds,
    mail: (id, expires) => signInCodeMail(`sign-in-${id}`, person, { publicUrl, expires }),
  });
}

export const handler = page({
  name: "request-sign-in-code",
  for: "everyone",
  run: inject(dependencies, requestSignInCode),
});
