import { request as ask, type IncomingMessage } from "node:http";
import { buffer } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import type { SendDynamodbRequest } from "../../infra/local/emulators/dynamodb/authorizer.ts";
import { startLoopbackServer } from "../../infra/local/emulators/emulator.ts";
import type { DatabaseInterceptor } from "./embedded-stores.ts";

/** The database reads that one page made. */
export type ReadMetrics = {
  readonly requests: number;
  /** The longest sequence of requests that waited for one another. */
  readonly chain: number;
  readonly items: number;
  readonly kilobytes: number;
};

/** One database request. Times are in milliseconds or in batch numbers. */
type RecordedRequest = { readonly began: number; readonly ended: number; readonly answer: Buffer };

/** Responses are delayed so that concurrent requests measurably overlap. */
const responseDelayMs = 25;

/** Records database requests while a function runs. */
const createRecorder = () => {
  let recording: RecordedRequest[] | undefined;
  return {
    found: () => recording,
    measure: async (run: () => Promise<unknown>): Promise<ReadMetrics> => {
      const found: RecordedRequest[] = [];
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
  const proxy = await startLoopbackServer(async (request, response) => {
    const requestBody = await buffer(request);
    const { method, url, headers } = request;
    const requests = found();
    const began = performance.now();
    const answered = Promise.withResolvers<IncomingMessage>();
    ask(new URL(url ?? "/", database), { method, headers }, answered.resolve)
      .once("error", answered.reject)
      .end(requestBody);
    const upstream = await answered.promise;
    const answer = await buffer(upstream);
    if (requests) {
      await pause(responseDelayMs);
      requests.push({ began, ended: performance.now(), answer });
    }
    response.writeHead(upstream.statusCode ?? 502, upstream.headers).end(answer);
  });
  return { ...proxy, measure };
};

/**
 * Measures the reads of stores that call the embedded database in process. Concurrent requests are
 * answered as one batch, so that machine load cannot lengthen a chain.
 */
export const inProcessReadMeter = () => {
  const { found, measure } = createRecorder();
  let batchNumber = 0;
  let batch: ReturnType<typeof startBatch> | undefined;
  const startBatch = () => {
    const queued: (() => ReturnType<SendDynamodbRequest>)[] = [];
    const answered = pause(responseDelayMs).then(async () => {
      batch = undefined;
      batchNumber += 1;
      const answers = queued.map((send) => send());
      await Promise.allSettled(answers);
      return answers;
    });
    return { asking: queued, answered, number: batchNumber };
  };
  const through: DatabaseInterceptor = (database) => async (operation, input) => {
    const requests = found();
    if (!requests) return database(operation, input);
    const { asking: queued, answered, number } = (batch ??= startBatch());
    const index = queued.push(() => database(operation, input)) - 1;
    const answer = await (await answered)[index]!;
    const bytes = Buffer.from(JSON.stringify(answer.body));
    requests.push({ began: number, ended: number + 1, answer: bytes });
    return answer;
  };
  return { through, measure };
};

const summariseReads = (requests: readonly RecordedRequest[]): ReadMetrics => {
  const depths: { readonly ended: number; readonly depth: number }[] = [];
  for (const { began, ended } of requests.toSorted((a, b) => a.began - b.began)) {
    const before = depths.filter((a) => a.ended <= began).map(({ depth }) => depth);
    depths.push({ ended, depth: 1 + Math.max(0, ...before) });
  }
  return {
    requests: requests.length,
    chain: Math.max(0, ...depths.map(({ depth }) => depth)),
    items: requests.reduce((sum, { answer }) => sum + countItems(answer), 0),
    kilobytes: requests.reduce((sum, { answer }) => sum + answer.length, 0) / 1024,
  };
};

/**
 * A query reports its count. In other responses, each item contains its partition key exactly once.
 */
const countItems = (answer: Buffer): number => {
  const text = answer.toString("latin1");
  // A count-only query returns no items.
  if (text.includes('"ScannedCount":') && !text.includes('"Items":')) return 0;
  return Number(/"Count":(\d+)/.exec(text)?.[1] ?? text.split('"PK":{').length - 1);
};
