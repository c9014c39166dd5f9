import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import * as z from "zod";
import { startHost } from "../host.ts";
import { findSeasonViolations } from "./check-season.ts";
import { createSeededRandom } from "./seeded-random.ts";

/** A fault injected into a service or the host. `seconds` is its duration in virtual time. */
export const InjectedFault = z.object({
  service: z.string(),
  what: z.enum(["paused", "refused", "throttled", "killed"]),
  seconds: z.number(),
});
export type InjectedFault = z.infer<typeof InjectedFault>;

type FaultRunOptions = {
  /** A new folder that receives one data folder per season. */
  readonly folder: string;
  readonly times: number;
  readonly seed: number;
  readonly onFault: (injected: InjectedFault) => void;
};

/** The number of seasons run, and the violations found in them. */
type FaultRunResult = { readonly seasons: number; readonly faults: readonly string[] };

/** More faults would only stop a season from finishing. */
const maxFaultsPerSeason = 15;

/**
 * Runs the flag season repeatedly until `times` faults have been injected, and checks each season's
 * outcome.
 */
export const runFaults = async ({
  folder,
  times,
  seed,
  onFault,
}: FaultRunOptions): Promise<FaultRunResult> => {
  const random = createSeededRandom(seed);
  const faults: string[] = [];
  let [seasons, done] = [0, 0];
  while (done < times) {
    seasons += 1;
    const dataDir = join(folder, `season-${seasons}`);
    mkdirSync(dataDir, { recursive: true });
    let remaining = Math.min(maxFaultsPerSeason, times - done);
    for (let finished = false; !finished;) {
      // The last host process of a season is not killed, so that the season can finish.
      const killAfter = remaining > 1 ? 1 + Math.floor(random() * remaining) : Infinity;
      const processSeed = Math.floor(random() * 2 ** 31);
      const run = await runHostProcess({
        dataDir,
        seed: processSeed,
        times: remaining,
        killAfter,
        onFault,
      });
      done += run.troubles;
      remaining -= run.troubles;
      finished = run.ended;
    }
    const host = await startHost({ dataDir, port: 0, env: {} });
    try {
      const found = await findSeasonViolations(host);
      faults.push(...found.map((fault) => `season ${seasons}: ${fault}`));
    } finally {
      await host.close();
    }
  }
  return { seasons, faults };
};

type HostRunOptions = Pick<FaultRunOptions, "times" | "seed" | "onFault"> & {
  readonly dataDir: string;
  readonly killAfter: number;
};

/** Runs one host process until the season ends, or kills it after `killAfter` faults. */
const runHostProcess = async ({ dataDir, times, seed, killAfter, onFault }: HostRunOptions) => {
  const child = spawn(process.execPath, [join(import.meta.dirname, "troubled-season.ts")], {
    env: { ...process.env, DATA_DIR: dataDir, TIMES: String(times), SEED: String(seed) },
    stdio: ["ignore", "pipe", "pipe"],
    // Its own process group, so that its children are killed with it.
    detached: true,
  });
  const exited = once(child, "exit");
  const stderrText = text(child.stderr);
  let [faultCount, ended] = [0, false];
  const count = (injected: InjectedFault) => {
    faultCount += 1;
    onFault(injected);
  };
  for await (const line of createInterface({ input: child.stdout })) {
    ended ||= line === "played";
    const parsed = line.startsWith("{") ? InjectedFault.safeParse(JSON.parse(line)) : undefined;
    if (!parsed?.success) continue;
    count(parsed.data);
    if (faultCount !== killAfter) continue;
    count({ service: "host", what: "killed", seconds: 0 });
    process.kill(-(child.pid ?? 0), "SIGKILL");
  }
  await exited;
  const { exitCode: code } = child;
  if (!ended && code !== null) {
    throw new Error(`a season in ${dataDir} ended with ${code}: ${await stderrText}`);
  }
  return { troubles: faultCount, ended };
};
