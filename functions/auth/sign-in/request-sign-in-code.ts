import * as z from "zod";
import * as providers from "../../adapters/providers.ts";
import {
  buildBrowserCookie,
  readBrowserId,
  withBrowserCookie,
} from "../../platform/browser-cookie.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type PageRequest } from "../../platform/page.ts";
import { sameSitePath } from "../../platform/pure/same-site-path.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { sendOneTimeCode, canRequestCode } from "../one-time-code.ts";
import { notRegisteredMail, signInCodeMail } from "./sign-in.mails.ts";
import { RequestCodePage, EnterCodePage } from "./sign-in.page.tsx";
import { signInTtlSeconds } from "./sign-in.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.pause,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

type SignInDeps = DepsFrom<typeof dependencies>;

/**
 * Longer than sending an email takes, so that the response time does not reveal who is registered.
 */
const minResponseMs = 1_000;

const EmailInput = z.string().trim().toLowerCase().pipe(z.email());

/**
 * Emails a sign-in code to a registered address. An unregistered address receives an email saying
 * so, which keeps the response identical for both, even when the mail service is down.
 */
export const requestSignInCode =
  (deps: SignInDeps) =>
  async ({ pageContext, method, query, form, cookies, network }: PageRequest): Promise<Reply> => {
    const returnTo = sameSitePath((method === "GET" ? query : form).get("to"));
    if (method === "GET") {
      const reply = await htmlReply(RequestCodePage({ pageContext, returnTo }));
      return withBrowserCookie({ cookies }, deps.random, reply);
    }
    const formInput = form.get("email") ?? "";
    const { data: email } = EmailInput.safeParse(formInput);
    if (email === undefined) {
      return htmlReply(
        RequestCodePage({ pageContext, returnTo, formInput, refused: "address" }),
        422,
      );
    }
    const browser = readBrowserId(cookies) ?? deps.random.token();
    if (!(await canRequestCode(deps, { browser, email, network }))) {
      return htmlReply(
        RequestCodePage({ pageContext, returnTo, formInput, refused: "tooOften" }),
        429,
      );
    }
    const [sent] = await Promise.all([
      sendSignInMail(deps, { browser, email, returnTo }),
      deps.pause(minResponseMs),
    ]);
    if (!sent)
      return htmlReply(
        RequestCodePage({ pageContext, returnTo, formInput, refused: "notSent" }),
        503,
      );
    const codePageContext = { ...pageContext, path: "/sign-in/code" };
    const reply = await htmlReply(
      EnterCodePage({ pageContext: codePageContext, email, returnTo, isKnownBrowser: true }),
    );
    return { ...reply, cookies: [buildBrowserCookie(browser)] };
  };

type SignInRequest = {
  readonly browser: string;
  readonly email: string;
  readonly returnTo: string;
};

/**
 * Sends the sign-in code, or the "not registered" email. Returns whether the mail service accepted
 * it.
 */
const sendSignInMail = async (
  deps: SignInDeps,
  { browser, email, returnTo }: SignInRequest,
): Promise<boolean> => {
  const { publicUrl, random, digester, mailer } = deps;
  const person = await deps.registry.findPersonByEmail(email);
  if (!person) {
    const id = `sign-in-${digester(random.token()).slice(0, 16)}`;
    return mailer.sendSecret(notRegisteredMail(id, email, publicUrl), "");
  }
  return sendOneTimeCode(deps)(browser, {
    grant: { email: person.email, returnTo },
    ttlSeconds: signInTtlSeconds,
    mail: (id, expires) => signInCodeMail(`sign-in-${id}`, person, { publicUrl, expires }),
  });
};

export const handler = page({
  name: "request-sign-in-code",
  for: "everyone",
  run: inject(dependencies, requestSignInCode),
});
