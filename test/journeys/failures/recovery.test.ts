// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { waitForReviewUrl, postForm, rawRequest } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const hour = 3_600_000;
let season: SeasonHost;

beforeAll(async () => {
  const { EditNominations } = manifest;
  // The function may store a user's action but may not start or resume workflows.
  const grants = { ...EditNominations.grants, machines: [] };
  const functions = { ...manifest, EditNominations: { ...EditNominations, grants } };
  season = await startSeasonHost({ functions });
});
afterAll(() => season[Symbol.asyncDispose]());

const stagesOf = async (id: string) =>
  (await season.items("work")).filter(({ PK, SK }) => PK === `NOMINATION#${id}` && SK.startsWith("STAGE#"));
const eventKinds = async (id: string) =>
  (await season.items("work"))
    .filter(({ PK, SK }) => PK === `NOMINATION#${id}` && SK.startsWith("EVENT#"))
    .map(({ kind }) => String(kind))
    .filter((kind) => !["drafted", "described", "file-accepted"].includes(kind));

it("stores a nomination whose workflow failed to start, and starts it once at the next sweep", async () => {
  const { id } = await createSubmittedNomination(season, { person: "Ksor Thị Đợi" });
  const runs = () => season.executions().filter(({ name }) => name === id);
  expect([await eventKinds(id), runs()]).toEqual([["submitted"], []]);
  await season.advanceTime(3 * hour);
  expect(await eventKinds(id)).toEqual(["submitted", "stage-opened"]);
  expect(runs()).toMatchObject([{ status: "RUNNING" }]);
});

it("stores an answer whose workflow failed to resume, and resumes it once at the next sweep", async () => {
  const { id, name } = await createSubmittedNomination(season, { person: "Siu Thị Chờ" });
  await season.advanceTime(hour);
  const link = await waitForReviewUrl(season.url, demoUsers.reviewerIn["Gia Lai"], name);
  const answered = await postForm(link, { answer: "approve" });
  expect(answered.status).toBe(303);
  expect((await rawRequest(link)).text).toContain("đồng ý");
  await season.settled();
  expect(await stagesOf(id)).toMatchObject([{ answer: { outcome: "advanced" } }]);

  await season.advanceTime(hour);
  expect(await stagesOf(id)).toMatchObject([{ visit: 1 }, { stage: "appraisal", visit: 2 }]);
  const recovered = await eventKinds(id);
  await season.advanceTime(2 * hour);
  expect(await eventKinds(id)).toEqual(recovered);
  expect(recovered.filter((kind) => kind === "stage-approved")).toHaveLength(1);
  expect(await waitForReviewUrl(season.url, demoUsers.desk, name)).toContain("/review/");
});
