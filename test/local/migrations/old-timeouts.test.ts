// @module-tag long

import { afterAll, expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { advanceToNoon } from "#test/journeys/deadlines/deadline-steps.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";

afterAll(closeBrowsers);

/** The desk must appraise it by 2 November. */
const appraisedId = "n-nan3fql53bbncoja";

it("lets a waiting execution of 0.16.0 time out by its own definition, and then take its answer", async () => {
  await using folder = await unpackOldFolder("format-17-open-vote");
  const host = await startHost({ dataDir: folder.data, port: 0, env: {} });
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => host.close());
  const reload = () =>
    Nomination.parse(readRows(folder.data).find(({ SK, id }) => SK === "NOMINATION" && id === appraisedId));
  const waiting = reload();

  await advanceToNoon(host, "2022-11-14");
  const history = await fetch(`${host.url}/_local/executions/suy-ton-nomination/${waiting.id}`, {
    headers: { accept: "text/html" },
  });
  expect(await history.text()).toContain("States.Timeout");
  expect(reload()).toMatchObject({ state: "in-stage", current: waiting.current });

  await reviewByMail(host.url, demoUsers.desk, waiting.nominee.name, { answer: "approve" });
  await host.settled();
  expect(reload()).toMatchObject({ state: "in-stage", current: waiting.current + 1 });
  expect(reload().runs, "the execution was restarted").toBe(waiting.runs);
});
