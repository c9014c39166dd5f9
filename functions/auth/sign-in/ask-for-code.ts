import * as z from "zod";
import * as providers from "../../adapters/providers.ts";
import { browserCookie, browserIn, toKnownBrowser } from "../../platform/browser.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { sameSitePath } from "../../platform/pure/same-site-path.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { mailCode, mayAskForCode } from "../mail-code.ts";
import { notRegistered, signInCode } from "./sign-in.mails.ts";
import { AskForCodePage, EnterCodePage } from "./sign-in.page.tsx";
import { secondsToSignIn } from "./sign-in.rules.ts";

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

type Asking = DepsFrom<typeof dependencies>;

/** Longer than it takes to send a mail, so that the time of the answer does not say who is registered. */
const millisecondsToAnswer = 1_000;

const Address = z.string().trim().toLowerCase().pipe(z.email());

/**
 * Mails a code to whoever is registered by an address. A stranger gets a mail too, which says so: by that the
 * page is the same for both, also when the mail service takes nothing.
 */
export const askForCode =
  (world: Asking) =>
  async ({ frame, method, query, form, cookies, network }: Visit): Promise<Reply> => {
    const returnTo = sameSitePath((method === "GET" ? query : form).get("to"));
    if (method === "GET") {
      const reply = await show(AskForCodePage({ frame, returnTo }));
      return toKnownBrowser({ cookies }, world.random, reply);
    }
    const typed = form.get("email") ?? "";
    const { data: email } = Address.safeParse(typed);
    if (email === undefined) {
      return show(AskForCodePage({ frame, returnTo, typed, refused: "address" }), 422);
    }
    const browser = browserIn(cookies) ?? world.random.token();
    if (!(await mayAskForCode(world, { browser, email, network }))) {
      return show(AskForCodePage({ frame, returnTo, typed, refused: "tooOften" }), 429);
    }
    const [sent] = await Promise.all([
      mailWhoever(world, { browser, email, returnTo }),
      world.pause(millisecondsToAnswer),
    ]);
    if (!sent) return show(AskForCodePage({ frame, returnTo, typed, refused: "notSent" }), 503);
    const next = { ...frame, path: "/sign-in/code" };
    const reply = await show(EnterCodePage({ frame: next, email, returnTo, askedHere: true }));
    return { ...reply, cookies: [browserCookie(browser)] };
  };

type Asked = { readonly browser: string; readonly email: string; readonly returnTo: string };

/** Whether the mail service took it. */
const mailWhoever = async (
  world: Asking,
  { browser, email, returnTo }: Asked,
): Promise<boolean> => {
  const { publicUrl, random, digester, mailer } = world;
  const person = await world.registry.personByEmail(email);
  if (!person) {
    const id = `sign-in-${digester(random.token()).slice(0, 16)}`;
    return mailer.sendSecret(notRegistered(id, email, publicUrl), "");
  }
  return mailCode(world)(browser, {
    way: { email: person.email, returnTo },
    seconds: secondsToSignIn,
    mail: (id, expires) => signInCode(`sign-in-${id}`, person, { publicUrl, expires }),
  });
};

export const handler = page({
  name: "ask-for-code",
  for: "everyone",
  run: inject(dependencies, askForCode),
});
