import type { Person } from "../../schemas/registry.ts";
import type { Visit } from "../platform/page.ts";
import { browserIn } from "../platform/browser.ts";
import { seeOther, type Reply } from "../platform/reply.ts";
import type { World } from "../ports/deps.ts";

const sessionSeconds = 12 * 3600;

/** Stands for every browser where somebody is remembered to have come in at all. */
const anyBrowser = "any";

/** Whether somebody has come in by an address, within a year. */
export const hasComeIn = (
  { webSessions }: Pick<World, "webSessions">,
  { email }: Pick<Person, "email">,
): Promise<boolean> => webSessions.remembers(anyBrowser, email);

/** Starts the session of somebody who has proved who it is. */
export const comeIn =
  ({ webSessions }: Pick<World, "webSessions">) =>
  async ({ cookies }: Visit, person: Person, returnTo: string): Promise<Reply> => {
    // Whoever was signed in here before is no longer: one browser, one person.
    if (cookies["session"]) await webSessions.end(cookies["session"]);
    for (const browser of [anyBrowser, browserIn(cookies)]) {
      if (browser !== undefined) await webSessions.remember(browser, person.email);
    }
    const value = await webSessions.start(person);
    return seeOther(returnTo, [{ name: "session", value, maxAge: sessionSeconds }]);
  };
