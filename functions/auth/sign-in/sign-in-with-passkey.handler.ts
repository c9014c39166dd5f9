import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import { buildBrowserCookie, readBrowserId } from "#functions/serving/http/browser-cookie.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { sameSitePath } from "#schemas/routes/same-site-path.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { isVacatedAddress } from "#schemas/values/vacated-address.ts";
import { startWebSession } from "../start-web-session.ts";
import { PasskeySignInPage } from "./sign-in.page.tsx";
import { signInTtlSeconds } from "./sign-in.rules.ts";

const dependencies = [providers.clock, providers.passkeys, providers.random, providers.registry, providers.webSessions];

/** Signs a user in with a passkey alone. Each page load issues a single-use challenge. */
export async function signInWithPasskey(deps: DepsFrom<typeof dependencies>, request: PageRequest): Promise<Reply> {
  const { pageContext, method, query, form, cookies } = request;
  const browser = readBrowserId(cookies) ?? deps.random.token();
  const postedChallenge = form.get("challenge") ?? "";
  const grant =
    method === "POST" ? await deps.webSessions.consumePendingSignIn(challengeKey(browser, postedChallenge)) : undefined;
  const passkey = grant && (await deps.passkeys.verify(undefined, form.get("proof") ?? "", postedChallenge));
  const person = passkey && (await deps.registry.findPerson(passkey.personId));
  // A passkey needs no mailbox, so it would outlive the one that its owner left to a successor.
  if (grant && person && !isVacatedAddress(person.email)) {
    await tryMarkRemovals(deps, person.id);
    return startWebSession(deps, request, person, grant.returnTo);
  }

  const returnTo = sameSitePath((method === "GET" ? query : form).get("to"));
  // The form was sent again after its first request had signed the person in.
  if (method === "POST" && !grant && pageContext.viewer) return seeOther(returnTo);
  const challenge = deps.random.token();
  const expires = addSeconds(deps.clock.now(), signInTtlSeconds);
  await deps.webSessions.savePendingSignIn(challengeKey(browser, challenge), {
    returnTo,
    expires,
  });
  const refused = method === "POST";
  const reply = await htmlReply(pageContext, PasskeySignInPage, { returnTo, challenge, refused }, refused ? 422 : 200);
  return { ...reply, cookies: [buildBrowserCookie(browser)] };
}

/** A failure must not lock the person out, and the next sign-in tries again. */
async function tryMarkRemovals({ passkeys }: DepsFrom<typeof dependencies>, personId: string): Promise<void> {
  await passkeys.markRemovals(personId).catch((error: unknown) => {
    reportFailure(error, { metric: "FollowUpFailures", operation: "Mark removed passkeys", recordId: personId });
  });
}

/** The prefix keeps these keys distinct from those of emailed codes. */
const challengeKey = (browser: string, challenge: string) => `passkey ${browser} ${challenge}`;

export const handler = page({
  name: "sign-in-with-passkey",
  for: "everyone",
  run: inject(dependencies, signInWithPasskey),
});
