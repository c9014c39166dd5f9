// @module-tag long

import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { openStatesDatabase } from "#infra/local/emulators/states/stores.ts";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { issueSubmissionByMail } from "#infra/scenarios/demo/steps/submission.ts";
import { createDraftNomination } from "#test/journeys/support/create-nomination.ts";
import { readRows } from "../migrations/old-folder.ts";
import { createTempFolder } from "./test-host.ts";

const season = "dot-xuat-2022";
const reviewer = demoUsers.reviewerIn["Gia Lai"];

it("syncs each commit of a server's workflows", async () => {
  await using folder = await createTempFolder();
  using database = openStatesDatabase(join(folder.path, "states.sqlite"), true);
  expect(database.prepare("PRAGMA synchronous").get()).toEqual({ synchronous: 2 });
});

it("repairs a workflow that lost the commits of an answer", async () => {
  await using folder = await createTempFolder();
  const dataDir = join(folder.path, "data");
  const [states, earlier] = [join(dataDir, "states"), join(folder.path, "earlier")];
  async function withHost<Result>(act: (host: Host) => Promise<Result>) {
    const host = await startHost({ dataDir, port: 0, clockStart: demoStartMs, env: {} });
    try {
      return await act(host);
    } finally {
      await host.settled();
      await host.close();
      closeBrowsers();
    }
  }
  const { id, name } = await withHost(async (host) => {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
    const draft = await createDraftNomination(host, { season });
    await submitNomination(host.url, draft.id, draft.officer);
    return draft;
  });
  cpSync(states, earlier, { recursive: true });
  await withHost(async ({ url }) => {
    await reviewByMail(url, reviewer, name, { answer: "approve" });
    await issueSubmissionByMail(url, reviewer, {
      number: "15",
      signer: "Trần Thị Bình",
      dossiers: 1,
    });
  });
  rmSync(states, { recursive: true });
  cpSync(earlier, states, { recursive: true });

  const readVisit = () => readRows(dataDir).find((row) => row.SK === "NOMINATION" && row["id"] === id)?.["visit"];
  await withHost(async (host) => {
    await reviewByMail(host.url, demoUsers.desk, name, { answer: "approve", score: "92" });
    await host.settled();
    expect(readVisit()).toBe(2);
    expect(await host.invoke("SweepDeadlines", {})).toMatchObject({ resumed: 1, failed: 0 });
  });
  expect(readVisit()).toBe(3);
});
