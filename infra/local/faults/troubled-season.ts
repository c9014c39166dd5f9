import { setTimeout as pause } from "node:timers/promises";
import { manifest, type FunctionSpec } from "../../../functions/manifest.ts";
import { playTayNguyen } from "../demo/play-tay-nguyen.ts";
import { stage } from "../demo/play.ts";
import { prompterIn } from "../demo/plays.ts";
import { demoStart, loadBase, loadDemo } from "../demo/start-demo.ts";
import { startHost } from "../host.ts";
import { reasonOf } from "../reason-of.ts";
import { seeded } from "./seeded.ts";
import { troubledNames, troubledServices, troubleKinds } from "./troubled-services.ts";

/*
 * A program of its own, so that it can be killed: plays the flag season of Tây Nguyên to its end while
 * its services get into trouble, one after the other. People whose page fails try again.
 */

const { DATA_DIR: dataDir = "", SEED: seed = "1", TIMES: times = "0" } = process.env;
const random = seeded(Number(seed));
const services = troubledServices();

/**
 * A function that is called during a trouble gives up after so many seconds, so that waiting for one that hangs is
 * not long. Others have their own time: the machine may be busy.
 */
const secondsToRun = 3;
let isTroubled = false;
const hurried = ({ timeout = 10, ...spec }: FunctionSpec): FunctionSpec => ({
  ...spec,
  get timeout() {
    return isTroubled ? secondsToRun : timeout;
  },
});
const everySixHours = { schedule: "rate(360 minutes)" } as const;
const functions: Readonly<Record<string, FunctionSpec>> = {
  ...Object.fromEntries(Object.entries(manifest).map(([name, spec]) => [name, hurried(spec)])),
  // A season has weeks, in which nothing happens at most hours.
  SweepDeadlines: { ...manifest.SweepDeadlines, on: everySixHours },
  SealRecords: { ...manifest.SealRecords, on: everySixHours },
};

const host = await startHost({
  dataDir,
  port: 0,
  clockStart: demoStart,
  outside: {},
  functions,
  detour: services.stand,
});

const pick = <Thing>(things: readonly [Thing, ...Thing[]]): Thing =>
  things[Math.floor(random() * things.length)] ?? things[0];

/**
 * Seconds of the play that trouble may take from one scene: in one of them the last member votes
 * forty minutes before the closing.
 */
const secondsInScene = 1_500;
let left = secondsInScene;

const trouble = async (): Promise<void> => {
  const [name, kind] = [pick(troubledNames), pick(troubleKinds)];
  const seconds = Math.min(left, Math.round(300 ** random()));
  left -= seconds;
  process.stdout.write(`${JSON.stringify({ service: name, what: kind, seconds })}\n`);
  const release = services.begin(name, kind);
  isTroubled = true;
  const end = () => {
    isTroubled = false;
    release();
  };
  // What lasts longer than a function may run is felt as such; the rest of it passes on the clock.
  await pause(Math.min(seconds * 100, (secondsToRun + 0.3) * 1_000));
  // The play may be moving the clock already, by days: the trouble ends on its way, not after it.
  host.clock.at(host.clock.now() + seconds * 1_000, end);
  await host.clock.advance(seconds * 1_000);
};

let ended = false;
const isOver = () => ended;
const troubles = async () => {
  for (let number = 0; number < Number(times) && !isOver(); number += 1) {
    const next = services.asked() + 10 + Math.floor(random() * 60);
    while (services.asked() < next && !isOver()) await pause(20);
    if (!isOver()) await trouble();
  }
};

/** Somebody who waits for a mail that could not leave has it after the next sweep, and time has to come to that. */
const waiting = async () => {
  while (!isOver()) {
    const before = services.asked();
    await pause(3_000);
    if (services.asked() === before && !isOver()) await host.clock.advance(3_600_000);
  }
};

const prompter = prompterIn(host.folder, () => {
  left = secondsInScene;
});
const play = async () => {
  for (let attempt = 1; ; attempt += 1) {
    try {
      await playTayNguyen(stage(host.url, prompter));
      return;
    } catch (error) {
      if (attempt === 100) throw error;
      process.stdout.write(`${JSON.stringify({ again: reasonOf(error).slice(0, 120) })}\n`);
      await pause(200);
    }
  }
};

await loadBase(host);
await loadDemo(host);
const troubling = Promise.all([troubles(), waiting()]);
await play();
ended = true;
await troubling;
// Whatever stopped goes on within one sweep; what the last scene began has to end first, or fail.
await host.settled();
await host.clock.advance(2 * 360 * 60_000);
await host.settled();
await host.close();
await services.close();
process.stdout.write("played\n");
