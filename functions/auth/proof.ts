import type { Mail } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { WayIn } from "../../schemas/web-session.ts";
import { browserCookie, browserIn } from "../platform/browser.ts";
import type { Visit } from "../platform/page.ts";
import type { SetCookie } from "../platform/reply.ts";
import type { World } from "../ports/deps.ts";
import { mailCode, type Mailing, mayAskForCode } from "./mail-code.ts";
import { mostTries, readCode } from "./sign-in/sign-in.rules.ts";

/** For what an address is proven: a code for the one does nothing for the other, and signs nobody in. */
type Purpose = "join" | "object";

/** How long the code works: longer than one to sign in, for there is more to lose. */
const secondsToProve = 3600;

type Asked =
  | { readonly outcome: "sent"; readonly cookies: readonly SetCookie[] }
  | { readonly outcome: "notSent" | "tooOften" };

/** Mails a code to an address that a stranger typed. Whoever enters it gets what `way` says. */
export const askForProof =
  (world: Mailing) =>
  async (
    purpose: Purpose,
    { cookies, network }: Pick<Visit, "cookies" | "network">,
    way: Omit<WayIn, "email" | "expires"> & { readonly email: string },
    mail: (id: string, expires: Instant) => Mail,
  ): Promise<Asked> => {
    const browser = browserIn(cookies) ?? world.random.token();
    const asking = { browser, email: way.email, network };
    if (!(await mayAskForCode(world, asking))) return { outcome: "tooOften" };
    const code = { way, seconds: secondsToProve, mail };
    const sent = await mailCode(world)(`${purpose} ${browser}`, code);
    return sent ? { outcome: "sent", cookies: [browserCookie(browser)] } : { outcome: "notSent" };
  };

/** What a typed code opens, once; or why it opens nothing. */
export const proven =
  ({ webSessions }: Pick<World, "webSessions">) =>
  async (
    purpose: Purpose,
    { form, cookies }: Pick<Visit, "cookies" | "form">,
  ): Promise<(WayIn & { readonly email: string }) | "code" | "codesTooOften"> => {
    const browser = browserIn(cookies);
    const read = readCode(form.get("code") ?? "", browser);
    if ("refused" in read || !read.guessable) return "code";
    const mayTry = await webSessions.allows(`codes typed by ${browser ?? ""}`, mostTries.code);
    if (!mayTry) return "codesTooOften";
    const way = await webSessions.takeWay(`${purpose} ${read.secret}`);
    return way?.email === undefined ? "code" : { ...way, email: way.email };
  };
