import * as providers from "../../adapters/providers.ts";
import { browserCookie, browserIn } from "../../platform/browser.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { after } from "../../../schemas/values/dates.ts";
import { sameSitePath } from "../../platform/pure/same-site-path.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { comeIn } from "../come-in.ts";
import { UsePasskeyPage } from "./sign-in.page.tsx";
import { secondsToSignIn } from "./sign-in.rules.ts";

const dependencies = [
  providers.clock,
  providers.passkeys,
  providers.random,
  providers.registry,
  providers.webSessions,
];

/** Lets somebody in by a passkey alone. Each showing of the page asks a question that is answered once. */
export const usePasskey =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame, method, query, form, cookies } = visit;
    const browser = browserIn(cookies) ?? world.random.token();
    const asked = form.get("challenge") ?? "";
    const way =
      method === "POST" ? await world.webSessions.takeWay(opening(browser, asked)) : undefined;
    const passkey = way && (await world.passkeys.prove(undefined, form.get("proof") ?? "", asked));
    const person = passkey && (await world.registry.person(passkey.personId));
    if (way && person) return comeIn(world)(visit, person, way.returnTo);

    const returnTo = sameSitePath((method === "GET" ? query : form).get("to"));
    const challenge = world.random.token();
    const expires = after(world.clock.now(), secondsToSignIn);
    await world.webSessions.keepWay(opening(browser, challenge), { returnTo, expires });
    const refused = method === "POST";
    const reply = await show(
      UsePasskeyPage({ frame, returnTo, challenge, refused }),
      refused ? 422 : 200,
    );
    return { ...reply, cookies: [browserCookie(browser)] };
  };

/** Never what a mailed code opens. */
const opening = (browser: string, challenge: string) => `passkey ${browser} ${challenge}`;

export const handler = page({
  name: "use-passkey",
  for: "everyone",
  run: inject(dependencies, usePasskey),
});
