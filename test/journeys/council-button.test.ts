// @module-tag long

import { expect, it } from "vitest";
import { openCouncilBallot } from "#infra/scenarios/demo/council-ballot.ts";
import { tourActors } from "#infra/scenarios/demo/demo-users.ts";
import { readProgress, stepNames } from "#infra/scenarios/tour/progress.ts";
import { playStep } from "#infra/scenarios/tour/steps.ts";
import { createRun } from "#infra/scenarios/tour/tour-run.ts";
import { bringToCouncil } from "./support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

const press = (host: SeasonHost) =>
  openCouncilBallot(host.url, tourActors["council-vote"], new Date(host.clock.now()).toISOString());

it("opens a vote for each waiting dossier on one day, and leaves the tour its way to the decision", async () => {
  await using host = await startSeasonHost();
  const readPage = async (path?: string) => (await fetch(`${host.url}${path}`)).text();

  await bringToCouncil(host, "Siu Thứ Nhất");
  const first = await press(host);
  expect(await readPage(first)).toContain("Siu Thứ Nhất");
  expect(await press(host)).toBe(first);

  await bringToCouncil(host, "Siu Thứ Hai");
  expect(await readPage(await press(host))).toContain("Siu Thứ Hai");

  const run = createRun();
  for (const step of stepNames) {
    const progress = await readProgress(host.url, run);
    expect(progress.step).toBe(step);
    await playStep(host, run, progress);
  }
  expect((await readProgress(host.url, run)).nomination).toMatchObject({ decision: expect.anything() });
});
