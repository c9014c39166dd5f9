import { expect } from "vitest";
import { indexPartitions } from "#functions/adapters/dynamodb/index-partitions.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { followUpDelaySeconds } from "#functions/jobs/finish-follow-ups.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { DatabaseInterceptor } from "./embedded-stores.ts";
import type { StoredFixture } from "./stored-fixture.ts";

type Method = (...args: unknown[]) => unknown;

class RequestDied extends Error {}

/**
 * Runs a request that dies as soon as one call has returned, such as `sessions.saveMeeting`. Every later call to a
 * store, the mailer or a workflow fails, so no `catch` can make up for it. Fails if the request never makes that call.
 */
export const cutOff = async <Fixture extends object>(
  deps: Fixture,
  lastCall: `${string}.${string}`,
  request: (dying: Fixture) => Promise<unknown>,
): Promise<void> => {
  const state = { isDead: false };
  const guard =
    (name: string, method: Method): Method =>
    (...args) => {
      if (state.isDead) return Promise.reject(new RequestDied(`The request died before ${name}`));
      if (name !== lastCall) return method(...args);
      return Promise.resolve(method(...args)).then((result) => {
        state.isDead = true;
        return result;
      });
    };
  const guardPort = (port: string, methods: object) =>
    new Proxy(methods, {
      get: (target, key) => {
        const member: unknown = Reflect.get(target, key);
        return typeof member === "function" ? guard(`${port}.${String(key)}`, member as Method) : member;
      },
    });
  const dying = new Proxy(deps, {
    get: (target, key) => {
      const part: unknown = Reflect.get(target, key);
      const isPort = typeof part === "object" && part !== null && !Array.isArray(part);
      return isPort && key !== "clock" && key !== "random" ? guardPort(String(key), part) : part;
    },
  });

  await request(dying).catch((error: unknown) => {
    if (!state.isDead) throw error;
  });
  expect(state.isDead, `The request never called ${lastCall}`).toBe(true);
};

/** Cuts a request off at the database, so that the writes inside a store or the mailer count too. */
export function createWriteCutter() {
  let writeCount = 0;
  let lastWrite = Infinity;
  const isDead = () => writeCount >= lastWrite;
  const failure = { status: 400, body: { __type: "RequestDied", message: "The request died" } };

  const through: DatabaseInterceptor = (database) => async (operation, input) => {
    if (isDead()) return failure;
    if (!/Get|Query|Scan/.test(operation)) writeCount += 1;
    const response = await database(operation, input);
    return isDead() ? failure : response;
  };

  async function cutAfter(last: number, request: () => Promise<unknown>): Promise<number> {
    [writeCount, lastWrite] = [0, last];
    try {
      await request();
    } catch (error) {
      if (!isDead()) throw error;
    } finally {
      lastWrite = Infinity;
    }
    return writeCount;
  }

  return { through, cutAfter, countWrites: (request: () => Promise<unknown>) => cutAfter(Infinity, request) };
}

/** Runs the first sweep that may finish what was cut off just now, and expects none of its steps to fail. */
export const sweepLater = async (deps: StoredFixture): Promise<void> => {
  deps.setNow(addSeconds(deps.clock.now(), followUpDelaySeconds));
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
};

/** Lists the recipients of the emails of one kind that transactions have queued. The fixture's mailer leaves them there. */
export const listQueuedRecipients = async (kind: Mail["kind"]): Promise<string[]> => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const queues = await Promise.all(
    (["MAILS", "NEWS"] as const).map((name) =>
      table.queryAllLagging(MailRecord, { index: "byDue", partition: indexPartitions.dueOf(name) }),
    ),
  );
  const queued = queues.flat().filter((record) => record.kind === kind);
  return queued.map(({ personId }) => personId).toSorted();
};
