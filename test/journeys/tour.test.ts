// @module-tag long

import { expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { uploadScoringScale } from "#infra/scenarios/demo/score.ts";
import { completeDossier, draftNomination, submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { readProgress, stepNames } from "#infra/scenarios/tour/progress.ts";
import { playStep } from "#infra/scenarios/tour/steps.ts";
import { buildTourDossier } from "#infra/scenarios/tour/tour-dossier.ts";
import { createRun } from "#infra/scenarios/tour/tour-run.ts";
import { findTourYear, openTourSeason } from "#infra/scenarios/tour/tour-season.ts";
import { unpackOldFolder } from "#test/local/migrations/old-folder.ts";
import { startSeasonHost } from "./support/season-host.ts";

it("finishes the tour several times, each for a year in which its nominee has no flag", async () => {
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
  for (const expected of ["01 for 2022", "02 for 2021"]) expect(await finish()).toBe(expected);
  // Abandoned runs keep their years, so the next needs a year without a registered cluster.
  await openTourSeason(host, createRun());
  expect(await finish()).toBe("03 for 2018");
});

it("begins with an earlier year if its nominee has already submitted a dossier for the flag", async () => {
  await using host = await startSeasonHost();
  const dossier = buildTourDossier("co-thi-dua-2022");
  await uploadScoringScale(host.url, 2022);
  const id = await draftNomination(host.url, dossier);
  await completeDossier(host.url, id, dossier);
  await submitNomination(host.url, id, dossier.officer);
  expect(await findTourYear(host, createRun())).toBe(2021);
});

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
});
