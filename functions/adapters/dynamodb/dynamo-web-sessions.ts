import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { WebSessionStore } from "#functions/ports/auth.ts";
import type { Clock, Random } from "#functions/ports/system.ts";
import { isLongSignIn } from "#schemas/auth/long-sign-in.rules.ts";
import {
  AttemptCounter,
  longSignInSeconds,
  OneTimeCredential,
  WebSession,
  webSessionSeconds,
} from "#schemas/auth/web-session.ts";
import { Digest, Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { RecordSigning } from "../kms/kms-record-signing.ts";
import { indexPartitions } from "./index-partitions.ts";
import { buildAddressKeys } from "./indexes/address-keys.ts";
import { sha256Hex, keys } from "./keys.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

const hourSeconds = 3600;
const daySeconds = 24 * hourSeconds;
const repeatSeconds = 60;
const yearSeconds = 365 * daySeconds;

/**
 * A counter with more room than this is incremented atomically. With an optimistic lock, a burst on a shared counter
 * would be refused far below its limit.
 */
const minRoomToIncrement = 20;

const toEpochSeconds = (instant: string) => Math.ceil(Date.parse(instant) / 1000);

/**
 * Creates the DynamoDB web session store, keyed by cookie hash. DynamoDB's TTL deletes late, so expiry is checked on
 * every read.
 */
export function dynamoWebSessions(
  table: WorkTable,
  clock: Clock,
  random: Random,
  { sign, check }: RecordSigning,
): WebSessionStore {
  const unlessExpired = <Row extends { readonly expires: string }>(row: Row | undefined) =>
    row && row.expires > clock.now() ? row : undefined;

  const buildUsedCodeWrite = async (
    browser: string,
    codeHash: string,
    signIn: OneTimeCredential,
  ): Promise<TableWrite> => {
    const key = usedCodeKey(browser);
    const used = { codeHash, signIn, expires: addSeconds(clock.now(), repeatSeconds) };
    const signature = await sign({ ...used, usedBy: key.PK });
    return { put: { ...key, ttl: toEpochSeconds(used.expires), ...used, stamp: signature } };
  };

  const findUsedCode = async (browser: string, codeHash: string) => {
    const key = usedCodeKey(browser);
    const row = unlessExpired(await table.get(UsedCodeRow, key));
    if (row?.codeHash !== codeHash) return undefined;
    const { stamp: signature, ...used } = row;
    return (await check())({ ...used, usedBy: key.PK }, signature) ? used.signIn : undefined;
  };

  return {
    start: async ({ id, email }, browsers = [], { isLong } = { isLong: false }) => {
      // The cookie includes the person's id and its kind, so that all that a request checks can be loaded in
      // parallel with the session. The hash covers both.
      const cookie = `${random.token()}.${id}${isLong ? ".long" : ""}`;
      const hash = sha256Hex(cookie);
      const now = clock.now();
      const expires = addSeconds(now, isLong ? longSignInSeconds : webSessionSeconds);
      const session = { hash, personId: id, email, createdAt: now, expires };
      await table.write([
        {
          put: {
            ...keys.webSession(hash),
            ...buildAddressKeys(email),
            ttl: toEpochSeconds(expires),
            ...session,
            stamp: await sign(session),
          },
          when: "absent",
        },
        ...browsers.map((browser) => buildKnownBrowserWrite(browser, email, now)),
      ]);
      return cookie;
    },
    find: async (cookie) => {
      const hash = sha256Hex(cookie);
      const found = unlessExpired(await table.get(WebSession, keys.webSession(hash)));
      if (found?.stamp === undefined || found.hash !== hash) return undefined;
      const { stamp: signature, ...session } = found;
      return (await check())(session, signature) ? found : undefined;
    },
    end: (cookie) => table.write([{ remove: keys.webSession(sha256Hex(cookie)) }]),
    endLongSignIns: async ({ id, email }) => {
      const sessions = await listSessionsOfAddress(table, email);
      const own = sessions.filter((session) => session.personId === id && isLongSignIn(session));
      await mapInBatches(own, ({ hash }) => table.write([{ remove: keys.webSession(hash) }]));
    },
    savePendingSignIn: async (secret, signIn) => {
      const hash = sha256Hex(secret);
      const put = { ...keys.pendingSignIn(hash), ttl: toEpochSeconds(signIn.expires), ...signIn };
      await table.write([{ put: { ...put, stamp: await sign({ ...signIn, hash }) } }]);
    },
    // Of two concurrent requests, one deletes the row. The other retries, and finds the used code.
    consumePendingSignIn: (secret, browser) =>
      retryOnConflict(async () => {
        const hash = sha256Hex(secret);
        const key = keys.pendingSignIn(hash);
        const row = unlessExpired(await table.get(PendingSignInRow, key));
        if (!row) return browser === undefined ? undefined : findUsedCode(browser, hash);
        const { stamp: signature, ...signIn } = row;
        if (!(await check())({ ...signIn, hash }, signature)) return undefined;
        await table.write([
          { remove: key, when: "present" },
          ...(browser === undefined ? [] : [await buildUsedCodeWrite(browser, hash, signIn)]),
        ]);
        return signIn;
      }),
    forgetUsedCode: (browser) => table.write([{ remove: usedCodeKey(browser) }]),
    tryConsumeRateLimit: async (limitKey, maxPerHour) => {
      const key = keys.rateLimit(sha256Hex(limitKey));
      return retryOnConflict(
        async () => {
          const before = await table.get(AttemptCounter, key);
          const { count, expires } = unlessExpired(before) ?? {
            count: 0,
            expires: addSeconds(clock.now(), hourSeconds),
          };
          if (count >= maxPerHour) return false;
          if (count > 0 && maxPerHour - count > minRoomToIncrement) {
            // The row may have expired and been deleted since it was read.
            const set = { expires, ttl: toEpochSeconds(expires) };
            await table.write([{ at: key, set, add: { count: 1, version: 1 } }]);
            return ((await table.get(AttemptCounter, key))?.count ?? 0) <= maxPerHour;
          }
          const next = { count: count + 1, expires, version: (before?.version ?? 0) + 1 };
          const when = before ? { version: before.version } : "absent";
          const put = { ...key, ttl: toEpochSeconds(expires), ...next };
          await table.write([{ put, when }]);
          return true;
        },
        { maxAttempts: 5, onExhausted: () => false },
      );
    },
    noteMailOrigin: (mailId, network) => {
      const expires = addSeconds(clock.now(), daySeconds);
      const origin = { counter: hashBounceCounter(network), state: "sent", expires, ttl: toEpochSeconds(expires) };
      return table.write([{ put: { ...keys.mailOrigin(sha256Hex(mailId)), ...origin } }]);
    },
    noteBounce: (mailId) =>
      retryOnConflict(async () => {
        const originKey = keys.mailOrigin(sha256Hex(mailId));
        const origin = unlessExpired(await table.get(MailOriginRow, originKey));
        if (origin?.state !== "sent") return;
        const key = keys.rateLimit(origin.counter);
        const before = await table.get(AttemptCounter, key);
        const { count = 0, expires = addSeconds(clock.now(), daySeconds) } = unlessExpired(before) ?? {};
        const set = { expires, ttl: toEpochSeconds(expires) };
        await table.write([
          { at: originKey, set: { state: "bounced" }, when: { state: "sent" } },
          count > 0
            ? { at: key, set, add: { count: 1, version: 1 } }
            : {
                put: { ...key, ...set, count: 1, version: (before?.version ?? 0) + 1 },
                when: before ? { version: before.version } : "absent",
              },
        ]);
      }),
    countBounces: async (network) =>
      unlessExpired(await table.get(AttemptCounter, keys.rateLimit(hashBounceCounter(network))))?.count ?? 0,
    isKnownBrowser: async (browser, email) =>
      unlessExpired(await table.get(KnownBrowserRow, keys.knownBrowser(sha256Hex(browser + email)))) !== undefined,
  };
}

/** The index also lists the address's links, emails and objections. */
async function listSessionsOfAddress(table: WorkTable, email: string): Promise<WebSession[]> {
  const partition = indexPartitions.queueOfAddress(email);
  const rows = await table.queryAllLagging(RowKey, { index: "byQueue", partition, projection: ["PK", "SK"] });
  const sessionKeys = rows.filter(({ SK }) => SK === keys.webSession("").SK);
  return table.getMany(WebSession, sessionKeys);
}

function buildKnownBrowserWrite(browser: string, email: string, now: Instant): TableWrite {
  const expires = addSeconds(now, yearSeconds);
  const key = keys.knownBrowser(sha256Hex(browser + email));
  return { put: { ...key, ttl: toEpochSeconds(expires), expires } };
}

const RowKey = z.object({ PK: z.string(), SK: z.string() });
const PendingSignInRow = OneTimeCredential.extend({ stamp: z.string() });
/** The code that a browser used last. It holds no session token: a repeat starts a new session. */
const UsedCodeRow = z.object({
  codeHash: Digest,
  signIn: OneTimeCredential,
  expires: Instant,
  stamp: z.string(),
});
const usedCodeKey = (browser: string) => keys.pendingSignIn(sha256Hex(`used by ${browser}`));

const hashBounceCounter = (network: string) => sha256Hex(`bounces from ${network}`);
const MailOriginRow = z.object({ counter: Digest, state: z.enum(["sent", "bounced"]), expires: Instant });

const KnownBrowserRow = WebSession.pick({ expires: true });
