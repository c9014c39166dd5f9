// @module-tag long

import { afterEach, beforeEach, expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { advanceToNoon, enterDeadlineFromTomorrow } from "#test/journeys/deadlines/deadline-steps.ts";
import { postForm, waitForReviewUrl } from "#test/journeys/support/http-helpers.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";

const returnedId = "n-yz926phiqzme88fl";
const unsignedId = "n-0y2fknjsbajkt1bh";
const appraisedId = "n-nan3fql53bbncoja";

let folder: Awaited<ReturnType<typeof unpackOldFolder>>;
let host: Host;
beforeEach(async () => {
  folder = await unpackOldFolder("format-14-open-vote");
  host = await startHost({ dataDir: folder.data, port: 0, env: {} });
});
afterEach(async () => {
  closeBrowsers();
  await host.close();
  await folder[Symbol.asyncDispose]();
});

const readNomination = (id: string) =>
  Nomination.parse(readRows(folder.data).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION"));

it("keeps the dates of a waiting decision and a returned dossier", async () => {
  await enterDeadlineFromTomorrow(host, "decision", "2");
  await enterDeadlineFromTomorrow(host, "revision", "2");
  await advanceToNoon(host, "2022-10-11");

  const { stages } = (await (await fetch(`${host.url}/api/v1/awards`)).json()) as { stages: unknown[] };
  expect(stages.at(-1)).toMatchObject({ code: "decision", workingDays: 2 });
  expect(readNomination(unsignedId).decisionId).toBeDefined();

  const desk = await signedInBrowser(host.url, demoUsers.desk);
  for (const [id, day] of [
    [returnedId, "19"],
    [unsignedId, "24"],
  ] as const) {
    expect(readNomination(id).due).toBe(endOfDay(`2022-10-${day}`));
    expect((await desk.open(`/nominations/${id}`)).text).toContain(`${day}/10/2022`);
  }
});

it("lets a return under a shorter row lapse on its day, in an execution that was planned for longer", async () => {
  const { route, current, nominee } = readNomination(appraisedId);
  expect(route[current]?.secondsToAnswer).toBe(31 * 86_400);
  await enterDeadlineFromTomorrow(host, "revision", "2");
  await advanceToNoon(host, "2022-10-11");

  const review = await waitForReviewUrl(host.url, demoUsers.desk, nominee.name);
  expect(await (await fetch(review)).text()).toContain("có 2 ngày làm việc để bổ sung");
  await postForm(review, { answer: "return", "fix-text": "yes", "why-text": "Thiếu số liệu năm 2021." });

  await advanceToNoon(host, "2022-11-03");
  expect(readNomination(appraisedId)).toMatchObject({ state: "returned", due: endOfDay("2022-10-13") });
  await advanceToNoon(host, "2022-11-04");
  expect(readNomination(appraisedId)).toMatchObject({ state: "closed", ending: "lapsed" });
}, 180_000);
