import { setTimeout as sleep } from "node:timers/promises";
import { manifest, type FunctionSpec } from "../../../functions/manifest.ts";
import { playTayNguyen } from "../demo/play-tay-nguyen.ts";
import { createScenarioContext } from "../demo/scenario.ts";
import { openSceneProgress } from "../demo/scenarios.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "../demo/start-demo.ts";
import { startHost } from "../host.ts";
import { describeError } from "../errors.ts";
import { createSeededRandom } from "./seeded-random.ts";
import { faultableServices, createFaultProxies, faultKinds } from "./fault-proxies.ts";

/*
 * Runs the Tây Nguyên flag season while injecting service faults one at a time. Simulated users
 * retry failed pages. It is a separate process so that it can be killed.
 */

const { DATA_DIR: dataDir = "", SEED: seed = "1", TIMES: times = "0" } = process.env;
const random = createSeededRandom(Number(seed));
const services = createFaultProxies();

/**
 * The timeout of a function invoked during a fault, so that hung calls end quickly. Other calls
 * keep their normal timeout, because the machine may be busy.
 */
const faultTimeoutSeconds = 3;
let isFaultActive = false;
const withFaultTimeout = ({ timeout = 10, ...spec }: FunctionSpec): FunctionSpec => ({
  ...spec,
  get timeout() {
    return isFaultActive ? faultTimeoutSeconds : timeout;
  },
});
const everySixHours = { schedule: "rate(360 minutes)" } as const;
const functions: Readonly<Record<string, FunctionSpec>> = {
  ...Object.fromEntries(
    Object.entries(manifest).map(([name, spec]) => [name, withFaultTimeout(spec)]),
  ),
  // A season lasts weeks, and most hourly runs would have nothing to do.
  SweepDeadlines: { ...manifest.SweepDeadlines, on: everySixHours },
  SealRecords: { ...manifest.SealRecords, on: everySixHours },
};

const host = await startHost({
  dataDir,
  port: 0,
  clockStart: demoStartMs,
  env: {},
  functions,
  overrideEndpoints: services.start,
});

const pick = <T>(options: readonly [T, ...T[]]): T =>
  options[Math.floor(random() * options.length)] ?? options[0];

/**
 * The virtual time that faults may consume per scene. In one scene the last member votes forty
 * minutes before the deadline.
 */
const faultSecondsPerScene = 1_500;
let remainingSeconds = faultSecondsPerScene;

const injectFault = async (): Promise<void> => {
  const [name, kind] = [pick(faultableServices), pick(faultKinds)];
  const seconds = Math.min(remainingSeconds, Math.round(300 ** random()));
  remainingSeconds -= seconds;
  process.stdout.write(`${JSON.stringify({ service: name, what: kind, seconds })}\n`);
  const release = services.beginFault(name, kind);
  isFaultActive = true;
  const end = () => {
    isFaultActive = false;
    release();
  };
  // Wait in real time for at most just over a function timeout; the rest passes on the virtual
  // clock.
  await sleep(Math.min(seconds * 100, (faultTimeoutSeconds + 0.3) * 1_000));
  // The scenario may already be advancing the clock by days. A timer ends the fault during that
  // advance, not after it.
  host.clock.at(host.clock.now() + seconds * 1_000, end);
  await host.clock.advance(seconds * 1_000);
};

let ended = false;
const isOver = () => ended;
const injectFaults = async () => {
  for (let number = 0; number < Number(times) && !isOver(); number += 1) {
    const next = services.requestCount() + 10 + Math.floor(random() * 60);
    while (services.requestCount() < next && !isOver()) await sleep(20);
    if (!isOver()) await injectFault();
  }
};

/**
 * An email that could not be sent goes out with the next sweep, so advance the clock whenever the
 * scenario is idle.
 */
const advanceWhenIdle = async () => {
  while (!isOver()) {
    const before = services.requestCount();
    await sleep(3_000);
    if (services.requestCount() === before && !isOver()) await host.clock.advance(3_600_000);
  }
};

const progress = openSceneProgress(host.folder, () => {
  remainingSeconds = faultSecondsPerScene;
});
const runSeasonWithRetries = async () => {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await playTayNguyen(createScenarioContext(host.url, progress));
      return;
    } catch (error) {
      if (attempt === 100) throw error;
      process.stdout.write(`${JSON.stringify({ again: describeError(error).slice(0, 120) })}\n`);
      await sleep(200);
    }
  }
};

await loadBaseRegistry(host);
await loadDemoRegistry(host);
const backgroundLoops = Promise.all([injectFaults(), advanceWhenIdle()]);
await runSeasonWithRetries();
ended = true;
await backgroundLoops;
// Stalled work resumes within one sweep. First let what the last scene started finish or fail.
await host.settled();
await host.clock.advance(2 * 360 * 60_000);
await host.settled();
await host.close();
await services.close();
process.stdout.write("played\n");
