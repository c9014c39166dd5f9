// @module-tag full

import { expect, it } from "vitest";
import { startHost } from "../../infra/local/host/host.ts";
import { readProgress, stepNames } from "../../infra/scenarios/tour/progress.ts";
import { playStep } from "../../infra/scenarios/tour/steps.ts";
import { createRun } from "../../infra/scenarios/tour/tour-run.ts";
import { findTourYear, openTourSeason } from "../../infra/scenarios/tour/tour-season.ts";
import { unpackOldFolder } from "../local/migrations/old-folder.ts";
import { startSeasonHost } from "./season-host.ts";

it("finishes the tour five times, within the cluster's three flags a year", async () => {
  await using host = await startSeasonHost();
  const finish = async () => {
    const run = createRun();
    for (const step of stepNames) {
      const progress = await readProgress(host.url, run);
      expect(progress.step).toBe(step);
      await playStep(host, run, progress);
    }
    const { nomination } = await readProgress(host.url, run);
    return `${nomination?.decision?.number.slice(0, 2)} for ${await findTourYear(host, run)}`;
  };
  for (const expected of ["01 for 2022", "02 for 2021", "03 for 2021", "04 for 2021"])
    expect(await finish()).toBe(expected);
  // Abandoned runs keep their places, so the next needs a year without a registered cluster.
  for (let count = 0; count < 3; count += 1) await openTourSeason(host, createRun());
  expect(await finish()).toBe("05 for 2018");
}, 900_000);

it("begins with an earlier year if the cluster has already given its flags", async () => {
  await using folder = await unpackOldFolder("format-1-played");
  const host = await startHost({ dataDir: folder.data, port: 0 });
  try {
    const run = createRun();
    await openTourSeason(host, run);
    expect(await findTourYear(host, run)).toBe(2021);
  } finally {
    await host.close();
  }
}, 300_000);
