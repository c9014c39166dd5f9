import type { Mail } from "../../schemas/mail.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { OneTimeCredential } from "../../schemas/web-session.ts";
import { addSeconds } from "../../schemas/values/dates.ts";
import type { Deps } from "../ports/deps.ts";
import { codeRateLimits, formatCode } from "./sign-in/sign-in.rules.ts";

/** The browser and network that request a code, and the address to send it to. */
type CodeRequest = { readonly browser: string; readonly email: string; readonly network: string };

/**
 * Applies the rate limits on emailed codes and returns whether another may be sent. An attacker who
 * exhausts an address's quota cannot lock its owner out: a browser that the owner has signed in
 * from is exempt from that quota, and every other network has a small quota of its own. The total
 * is too small to guess a code.
 */
export const canRequestCode = async (
  { webSessions }: Pick<Deps, "webSessions">,
  { browser, email, network }: CodeRequest,
): Promise<boolean> => {
  if (!(await webSessions.tryConsumeRateLimit(`codes by ${browser}`, codeRateLimits.browser)))
    return false;
  if (await webSessions.isKnownBrowser(browser, email)) return true;
  return (
    (await webSessions.tryConsumeRateLimit(`codes for ${email}`, codeRateLimits.address)) ||
    ((await webSessions.tryConsumeRateLimit(
      `codes for ${email} from ${network}`,
      codeRateLimits.network,
    )) &&
      (await webSessions.tryConsumeRateLimit(`more codes for ${email}`, codeRateLimits.networks)))
  );
};

/** What a code grants, its lifetime in seconds, and the builder of its email. */
type CodeSpec = {
  readonly grant: Omit<OneTimeCredential, "expires">;
  readonly ttlSeconds: number;
  readonly mail: (id: string, expires: Instant) => Mail;
};

/**
 * Generates and emails a one-time code. Returns false if the mail service rejected it. The code is
 * stored combined with the browser's secret, so it cannot be recovered from the table alone.
 */
export const sendOneTimeCode =
  ({ clock, digester, mailer, random, webSessions }: OneTimeCodeDeps) =>
  async (browser: string, { grant, ttlSeconds, mail }: CodeSpec): Promise<boolean> => {
    const code = random.code();
    const expires = addSeconds(clock.now(), ttlSeconds);
    const secret = browser + code;
    await webSessions.savePendingSignIn(secret, { ...grant, expires });
    return mailer.sendSecret(mail(digester(secret).slice(0, 16), expires), formatCode(code));
  };

/** Dependencies for emailing a one-time code. */
export type OneTimeCodeDeps = Pick<
  Deps,
  "clock" | "digester" | "mailer" | "random" | "webSessions"
>;
