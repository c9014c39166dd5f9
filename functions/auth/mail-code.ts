import type { Mail } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { WayIn } from "../../schemas/web-session.ts";
import { after } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { mostTries, shownCode } from "./sign-in/sign-in.rules.ts";

/** Who asks for a code, and for which address. */
type Asking = { readonly browser: string; readonly email: string; readonly network: string };

/**
 * Whether one more code may be asked for. A stranger who uses up what an address may ask for keeps nobody
 * out: a browser by which its owner came in before is not counted, and every other network has a few of its
 * own. All of them together are too few to guess a code.
 */
export const mayAskForCode = async (
  { webSessions }: Pick<World, "webSessions">,
  { browser, email, network }: Asking,
): Promise<boolean> => {
  if (!(await webSessions.allows(`codes by ${browser}`, mostTries.browser))) return false;
  if (await webSessions.remembers(browser, email)) return true;
  return (
    (await webSessions.allows(`codes for ${email}`, mostTries.address)) ||
    ((await webSessions.allows(`codes for ${email} from ${network}`, mostTries.network)) &&
      (await webSessions.allows(`more codes for ${email}`, mostTries.networks)))
  );
};

/** What a code opens, for how many seconds, and the mail that brings it. */
type Code = {
  readonly way: Omit<WayIn, "expires">;
  readonly seconds: number;
  readonly mail: (id: string, expires: Instant) => Mail;
};

/**
 * Mails a code that opens a way in; answers no when the mail service did not take it. Without the browser's own
 * word nobody can find out which code it is, not even from the table.
 */
export const mailCode =
  ({ clock, digester, mailer, random, webSessions }: Mailing) =>
  async (browser: string, { way, seconds, mail }: Code): Promise<boolean> => {
    const code = random.code();
    const expires = after(clock.now(), seconds);
    const secret = browser + code;
    await webSessions.keepWay(secret, { ...way, expires });
    return mailer.sendSecret(mail(digester(secret).slice(0, 16), expires), shownCode(code));
  };

/** What it takes to mail a code. */
export type Mailing = Pick<World, "clock" | "digester" | "mailer" | "random" | "webSessions">;
