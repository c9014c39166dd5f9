import * as providers from "../../adapters/providers.ts";
import { browserIn } from "../../platform/browser.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { readConsent } from "../../platform/pure/consent.ts";
import { sameSitePath } from "../../platform/pure/same-site-path.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { comeIn } from "../come-in.ts";
import { EnterCodePage } from "./sign-in.page.tsx";
import { codeInLink, mostTries, readCode } from "./sign-in.rules.ts";

const dependencies = [providers.registry, providers.webSessions];

/** Takes the mailed code. Its link only fills the form in: programs that look into mails sign nobody in. */
export const enterCode =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame, method, query, form, cookies } = visit;
    const browser = browserIn(cookies);
    const typed = method === "GET" ? codeInLink(query.get("code")) : (form.get("code") ?? "");
    const facts = {
      frame,
      askedHere: browser !== undefined,
      typed,
      email: form.get("email") ?? "",
      returnTo: sameSitePath(form.get("to")),
    };
    if (method === "GET") return show(EnterCodePage(facts));
    const consent = readConsent(form);
    if (consent === "missing") return show(EnterCodePage({ ...facts, consent }), 422);

    const refuse = async (refused: "code" | "elsewhere" | "tooOften") =>
      show(EnterCodePage({ ...facts, refused }), refused === "tooOften" ? 429 : 422);
    const read = readCode(typed, browser);
    if ("refused" in read) return refuse(read.refused);
    const tries = `codes typed by ${browser ?? ""}`;
    if (read.guessable && !(await world.webSessions.allows(tries, mostTries.code))) {
      return refuse("tooOften");
    }
    const way = await world.webSessions.takeWay(read.secret);
    // Whoever has another address since is no longer the one who was written to.
    const person = way?.email && (await world.registry.personByEmail(way.email));
    return way && person ? comeIn(world)(visit, person, way.returnTo) : refuse("code");
  };

export const handler = page({
  name: "enter-code",
  for: "everyone",
  run: inject(dependencies, enterCode),
});
