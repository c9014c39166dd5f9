// @module-tag long

import { expect, it } from "vitest";
import { openCouncilBallot } from "#infra/scenarios/demo/council-ballot.ts";
import { demoUsers, tourActors } from "#infra/scenarios/demo/demo-users.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { readProgress, stepNames } from "#infra/scenarios/tour/progress.ts";
import { playStep } from "#infra/scenarios/tour/steps.ts";
import { createRun } from "#infra/scenarios/tour/tour-run.ts";
import { createSubmittedNomination } from "./support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

async function bringToCouncil(host: SeasonHost, person: string) {
  await createSubmittedNomination(host, { season: "bang-khen-2022", person });
  for (const reviewer of [demoUsers.reviewerIn["Gia Lai"], demoUsers.desk]) {
    await reviewByMail(host.url, reviewer, person, { answer: "approve" });
    await host.settled();
  }
}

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
