import { request as ask, type IncomingMessage } from "node:http";
import { buffer } from "node:stream/consumers";
import { setImmediate, setTimeout as pause } from "node:timers/promises";
import type { SendDynamodbRequest } from "#infra/local/emulators/dynamodb/authorizer.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import type { DatabaseInterceptor } from "./embedded-stores.ts";

/** The database reads that one page made. */
export type ReadMetrics = {
  readonly requests: number;
  readonly items: number;
  readonly kilobytes: number;
};

/** How long concurrent requests may take to arrive over HTTP. */
const responseDelayMs = 25;
/** In process, a request waits only for the table's reader and writer, which each yield once to form a batch. */
const responseDelayTurns = 10;

/**
 * Concurrent requests are answered together, so that machine load cannot change how reads are batched.
 * `awaitConcurrent` resolves once they have all arrived.
 */
const createGate = <Answer>(awaitConcurrent: (earlierBatch: Promise<unknown>) => Promise<void>) => {
  let batch: ReturnType<typeof startBatch> | undefined;
  let latestBatch: Promise<unknown> = Promise.resolve();
  const startBatch = () => {
    const queued: (() => Promise<Answer>)[] = [];
    const answered = awaitConcurrent(latestBatch).then(async () => {
      batch = undefined;
      const answers = queued.map((send) => send());
      await Promise.allSettled(answers);
      return answers;
    });
    latestBatch = answered;
    return { queued, answered };
  };
  return async (send: () => Promise<Answer>): Promise<Answer> => {
    const { queued, answered } = (batch ??= startBatch());
    const index = queued.push(send) - 1;
    return (await answered)[index]!;
  };
};

/** Records database requests while a function runs. */
const createRecorder = () => {
  let recording: Buffer[] | undefined;
  return {
    found: () => recording,
    measure: async (run: () => Promise<unknown>): Promise<ReadMetrics> => {
      const found: Buffer[] = [];
      recording = found;
      await run();
      recording = undefined;
      return summariseReads(found);
    },
  };
};

/**
 * Starts a proxy in front of a host's database that measures the reads made while a function runs.
 */
export const startReadMeter = async (database: string) => {
  const { found, measure } = createRecorder();
  const sendTogether = createGate<{ upstream: IncomingMessage; answer: Buffer }>(() => pause(responseDelayMs));
  const proxy = await startLoopbackServer(async (request, response) => {
    const requestBody = await buffer(request);
    const { method, url, headers } = request;
    const requests = found();
    const forward = async () => {
      const answered = Promise.withResolvers<IncomingMessage>();
      ask(new URL(url ?? "/", database), { method, headers }, answered.resolve)
        .once("error", answered.reject)
        .end(requestBody);
      const upstream = await answered.promise;
      return { upstream, answer: await buffer(upstream) };
    };
    const { upstream, answer } = await (requests ? sendTogether(forward) : forward());
    requests?.push(answer);
    response.writeHead(upstream.statusCode ?? 502, upstream.headers).end(answer);
  });
  return { ...proxy, measure };
};

/** Measures the reads of stores that call the embedded database in process. */
export const inProcessReadMeter = () => {
  const { found, measure } = createRecorder();
  const sendTogether = createGate<Awaited<ReturnType<SendDynamodbRequest>>>(async (earlierBatch) => {
    await earlierBatch;
    for (let turn = 0; turn < responseDelayTurns; turn += 1) await setImmediate();
  });
  const through: DatabaseInterceptor = (database) => async (operation, input) => {
    const requests = found();
    if (!requests) return database(operation, input);
    const answer = await sendTogether(() => database(operation, input));
    requests.push(Buffer.from(JSON.stringify(answer.body)));
    return answer;
  };
  return { through, measure };
};

const summariseReads = (answers: readonly Buffer[]): ReadMetrics => ({
  requests: answers.length,
  items: answers.reduce((sum, answer) => sum + countItems(answer), 0),
  kilobytes: answers.reduce((sum, answer) => sum + answer.length, 0) / 1024,
});

/**
 * A query reports its count. In other responses, each item contains its partition key exactly once.
 */
export const countItems = (answer: Buffer): number => {
  const text = answer.toString("latin1");
  // A count-only query returns no items.
  if (text.includes('"ScannedCount":') && !text.includes('"Items":')) return 0;
  return Number(/"Count":(\d+)/.exec(text)?.[1] ?? text.split('"PK":{').length - 1);
};
