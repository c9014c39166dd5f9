import * as z from "zod";
import { Tries, WayIn, WebSession } from "../../../schemas/web-session.ts";
import { after } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { WebSessions } from "../../ports/auth.ts";
import type { Clock, Random } from "../../ports/system.ts";
import { digest, keys } from "./keys.ts";
import type { EllipticCheck, EllipticSigner } from "../kms/kms-elliptic-key.ts";
import type { WorkTable } from "./work-table.ts";

const anHour = 3600;
const sessionSeconds = 12 * anHour;
const aYear = 365 * 24 * anHour;

const epoch = (instant: string) => Math.ceil(Date.parse(instant) / 1000);

/** Stamps what is kept of a sign-in, and tells it from what somebody else wrote. */
type Stamping = {
  readonly stamp: EllipticSigner;
  readonly check: () => Promise<EllipticCheck>;
};

/** Sessions by the hash of their cookie. DynamoDB deletes late, so expiry is checked on reading. */
export const dynamoWebSessions = (
  table: WorkTable,
  clock: Clock,
  random: Random,
  { stamp, check }: Stamping,
): WebSessions => {
  const live = <Kept extends { readonly expires: string }>(kept: Kept | undefined) =>
    kept && kept.expires > clock.now() ? kept : undefined;

  return {
    start: async ({ id, email }) => {
      // Says whose it is, so that the person is read beside the session; the digest holds it to that.
      const cookie = `${random.token()}.${id}`;
      const hash = digest(cookie);
      const now = clock.now();
      const expires = after(now, sessionSeconds);
      const session = { hash, personId: id, email, createdAt: now, expires };
      await table.write([
        {
          put: {
            ...keys.webSession(hash),
            ttl: epoch(expires),
            ...session,
            stamp: await stamp(session),
          },
          when: "absent",
        },
      ]);
      return cookie;
    },
    find: async (cookie) => {
      const hash = digest(cookie);
      const found = live(await table.get(WebSession, keys.webSession(hash)));
      if (found?.stamp === undefined || found.hash !== hash) return undefined;
      const { stamp: given, ...session } = found;
      return (await check())(session, given) ? found : undefined;
    },
    end: (cookie) => table.write([{ remove: keys.webSession(digest(cookie)) }]),
    keepWay: async (secret, way) => {
      const hash = digest(secret);
      const put = { ...keys.wayIn(hash), ttl: epoch(way.expires), ...way };
      await table.write([{ put: { ...put, stamp: await stamp({ ...way, hash }) } }]);
    },
    takeWay: async (secret) => {
      const hash = digest(secret);
      const key = keys.wayIn(hash);
      const kept = live(await table.get(KeptWay, key));
      if (!kept) return undefined;
      const { stamp: given, ...way } = kept;
      if (!(await check())({ ...way, hash }, given)) return undefined;
      // Of two who come at the same moment one takes it away, the other finds none.
      return (await unlessStale(table.write([{ remove: key, when: "present" }]))) ? way : undefined;
    },
    allows: async (what, most) => {
      const key = keys.tries(digest(what));
      return retryOnConflict(
        async () => {
          const before = await table.get(Tries, key);
          const { count, expires } = live(before) ?? {
            count: 0,
            expires: after(clock.now(), anHour),
          };
          if (count >= most) return false;
          const next = { count: count + 1, expires, version: (before?.version ?? 0) + 1 };
          const when = before ? { version: before.version } : "absent";
          const put = { ...key, ttl: epoch(expires), ...next };
          await table.write([{ put, when }]);
          return true;
        },
        { maxAttempts: 5, onExhausted: () => false },
      );
    },
    remember: (browser, email) => {
      const expires = after(clock.now(), aYear);
      const key = keys.knownBrowser(digest(browser + email));
      return table.write([{ put: { ...key, ttl: epoch(expires), expires } }]);
    },
    remembers: async (browser, email) =>
      live(await table.get(Known, keys.knownBrowser(digest(browser + email)))) !== undefined,
  };
};

const KeptWay = WayIn.extend({ stamp: z.string() });
const Known = WebSession.pick({ expires: true });

/** Whether a write was made, and not held back by another one. */
const unlessStale = (write: Promise<void>): Promise<boolean> =>
  write.then(
    () => true,
    (error: unknown) => {
      if (error instanceof StaleWrite) return false;
      throw error;
    },
  );
