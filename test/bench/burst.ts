import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import * as z from "zod";
import { startSeasonHost, type SeasonHost } from "#test/journeys/support/season-host.ts";
import { loadLargeVote, openLargeVote, receiptSubject } from "#test/journeys/votes/large-vote.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { type BurstResult, sendBurst } from "./send-burst.ts";
import { startBusyProcesses } from "./support/busy-processes.ts";
import type { Figure } from "./support/figure.ts";
import { processGroupPeakMegabytes } from "./support/process-group-memory.ts";
import { spawnHost } from "./support/spawn-host.ts";

const voters = 300;
const nominees = 60;
const busyProcesses = 2;
const targetReceiptSeconds = 300;
const targetMegabytes = 1_000;

type Measurement = Omit<Figure, "subject">;

/** Measures 300 ballots within 3 s beside two busy processes, on a host started as by `npm start`. */
export const measureBurst = async (): Promise<Figure[]> =>
  (await measurePlainBurst()).map((figure) => ({ ...figure, subject: "300 ballots in 3 s" }));

/** Measures the same burst on a host that is killed and restarted after half of the ballots. */
export const measureBurstWithRestart = async (): Promise<Figure[]> =>
  (await measureKilledBurst()).map((figure) => ({
    ...figure,
    subject: "300 ballots, host killed",
  }));

const measurePlainBurst = async (): Promise<Measurement[]> => {
  await using folder = await createTempFolder();
  const { ballots, stopped } = await prepareVote(folder.path);
  await using host = await spawnHost(folder.path, { DEMO: "0" });
  using load = new DisposableStack();
  load.use(startBusyProcesses(busyProcesses));
  const health = await sendBurst(ballots.map(() => ({ url: `${host.url}/healthz` })));
  const begun = performance.now();
  const casts = await sendBurst(ballots);
  return [
    ...describeSpeed("ballots", casts),
    ...describeSpeed("/healthz", health),
    { figure: "refused with 503 first", value: casts.refused, unit: "count", aim: 0 },
    describeFailures(casts, folder.path),
    ...(await measureOutcome(stopped, begun)),
    describeMemory(processGroupPeakMegabytes(host.group)),
  ];
};

const measureKilledBurst = async (): Promise<Measurement[]> => {
  await using folder = await createTempFolder();
  const { ballots, stopped } = await prepareVote(folder.path);
  await using first = await spawnHost(folder.path, { DEMO: "0" });
  using load = new DisposableStack();
  load.use(startBusyProcesses(busyProcesses));
  const half = Promise.withResolvers<undefined>();
  const begun = performance.now();
  const burst = sendBurst(ballots, {
    expectsRestart: true,
    onProgress: (done) => {
      if (done === voters / 2) half.resolve(undefined);
    },
  });
  await Promise.race([half.promise, burst]);
  const firstMegabytes = processGroupPeakMegabytes(first.group);
  await first[Symbol.asyncDispose]();
  await using second = await spawnHost(folder.path, { DEMO: "0" });
  const casts = await burst;
  return [
    ...describeSpeed("ballots", casts),
    { figure: "refused with 503 first", value: casts.refused, unit: "count" },
    describeFailures(casts, folder.path),
    ...(await measureOutcome(stopped, begun)),
    describeMemory(Math.max(firstMegabytes, processGroupPeakMegabytes(second.group))),
  ];
};

/** A data folder keeps its ports and credentials, so `stopped` also addresses the folder's next host. */
const prepareVote = async (dataDir: string) => {
  await using stopped = await startSeasonHost({ dataDir });
  return { stopped, ballots: await openLargeVote(stopped, { voters, nominees }) };
};

const describeSpeed = (what: string, { perSecond, p95Ms }: BurstResult): Measurement[] => [
  { figure: `${what}, throughput`, isHeadline: true, value: perSecond, unit: "per second" },
  { figure: `${what}, p95`, isHeadline: true, value: p95Ms, unit: "ms" },
];

/** Prints the first logged errors if a ballot failed, because the data folder is deleted afterwards. */
const describeFailures = ({ failed }: BurstResult, dataDir: string): Measurement => {
  if (failed > 0) {
    const lines = readFileSync(join(dataDir, "logs/functions.jsonl"), "utf8").split("\n");
    const errors = lines.filter((line) => /Timedout|errorType|status\\":500/u.test(line));
    console.error(errors.slice(0, 5).join("\n"));
  }
  return { figure: "failed with another 5xx first", value: failed, unit: "count", aim: 0 };
};

const describeMemory = (value: number): Measurement => ({
  figure: "peak memory of host and database",
  isHeadline: true,
  value,
  unit: "MB",
  aim: targetMegabytes,
});

/** Waits in real time for the confirming emails and the count. Throws if one is missing after five minutes. */
const measureOutcome = async (host: SeasonHost, begun: number): Promise<Measurement[]> => {
  const seconds = () => (performance.now() - begun) / 1000;
  const waitForAll = async (what: string, count: () => Promise<number>) => {
    for (let found = await count(); ; found = await count()) {
      if (found === voters) return found;
      if (seconds() > targetReceiptSeconds) throw new Error(`${found} of ${voters} ${what}`);
      await pause(1_000);
    }
  };
  const receipts = await waitForAll("voters have their email", createReceiptCounter(host.url));
  const receiptSeconds = seconds();
  const counted = await waitForAll("ballots are counted", async () => {
    const entries = (await loadLargeVote(host))?.results[0]?.candidates.map(({ entries }) => entries.length);
    return Math.min(...(entries ?? [0]));
  });
  return [
    { figure: "ballots counted", isHeadline: true, value: counted, unit: "count" },
    { figure: "voters with their email", value: receipts, unit: "count" },
    {
      figure: "first ballot to last email",
      isHeadline: true,
      value: receiptSeconds,
      unit: "s",
      aim: targetReceiptSeconds,
    },
  ];
};

const MailPage = z.array(z.object({ id: z.string(), to: z.string(), subject: z.string() }));

/** Each call reads only the new emails, in small pages, to add little to the host's load. */
const createReceiptCounter = (url: string) => {
  const seen = new Set<string>();
  const recipients = new Set<string>();
  return async (): Promise<number> => {
    for (let before: string | undefined = ""; before !== undefined;) {
      const response = await fetch(`${url}/_local/mail?limit=20&before=${before}`, {
        headers: { accept: "application/json" },
      });
      const mails: z.infer<typeof MailPage> = MailPage.parse(await response.json()).filter(({ id }) => !seen.has(id));
      for (const { id, to, subject } of mails) {
        seen.add(id);
        if (subject.startsWith(receiptSubject)) recipients.add(to);
      }
      before = recipients.size < voters ? mails.at(-1)?.id : undefined;
    }
    return recipients.size;
  };
};
