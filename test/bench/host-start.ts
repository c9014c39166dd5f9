import { createTempFolder } from "#test/local/host/test-host.ts";
import type { Figure } from "./support/figure.ts";
import { median } from "./support/percentile.ts";
import { spawnHost } from "./support/spawn-host.ts";

const subject = "start of the host";
const starts = 3;
const targetSeconds = 3;
const targetSeededSeconds = 8;
const targetMegabytes = 1_000;

/**
 * Measures the local host's startup time with warm caches, and the peak memory of its processes.
 */
export const measureHostStart = async (): Promise<Figure[]> => {
  await using warm = await createTempFolder();
  await measureOneStart(warm.path, { DEMO: "0" }); // Fills the cache of compiled code.
  const empty = [];
  for (let start = 0; start < starts; start += 1) {
    await using folder = await createTempFolder();
    empty.push(await measureOneStart(folder.path, { DEMO: "0" }));
  }
  await using folder = await createTempFolder();
  const demo = await measureOneStart(folder.path, {});
  const again = await measureOneStart(folder.path, {});

  const seconds = { subject, unit: "s", aim: targetSeconds, isHeadline: true } as const;
  const memory = { subject, unit: "MB", aim: targetMegabytes } as const;
  return [
    { ...seconds, figure: "empty system", value: median(empty.map((one) => one.seconds)) },
    { ...seconds, figure: "again, after a kill", value: again.seconds },
    {
      ...seconds,
      aim: targetSeededSeconds,
      figure: "with a season played into it",
      value: demo.seconds,
    },
    { ...memory, figure: "empty system", value: median(empty.map((one) => one.megabytes)) },
    { ...memory, figure: "with a season played into it", value: demo.megabytes, isHeadline: true },
  ];
};

const measureOneStart = async (dataDir: string, env: Readonly<Record<string, string>>) => {
  await using host = await spawnHost(dataDir, env);
  return { seconds: host.seconds, megabytes: host.megabytes };
};
