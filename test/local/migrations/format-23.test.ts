// @module-tag long

import { afterAll, expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { advanceClockTo } from "#infra/scenarios/demo/scenario.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail } from "#infra/scenarios/demo/steps/vote.ts";
import { unpackOldFolder } from "./old-folder.ts";
import { createApiClient } from "./upgraded-host.ts";

afterAll(closeBrowsers);

it("asks the chairman after the proofreading, and holds the scheduled vote", async () => {
  await using folder = await unpackOldFolder("format-23-open-vote");
  const host = await startHost({ dataDir: folder.data, port: 0, env: {} });
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => host.close());
  const scheduledId = "s-ji7kl84y4rffd1y2";

  await advanceClockTo(host.url, "2022-10-12T08:05");
  await host.settled();
  await signByMail(host.url, demoUsers.chairman, "d-23d8099bebf2c499");
  for (const member of demoUsers.council) await castByMail(host.url, member, scheduledId, () => "agree");
  await advanceClockTo(host.url, "2022-10-12T11:35");

  const get = await createApiClient(host, demoUsers.desk);
  await expect.poll(() => get("nominations/n-2tfoe4kxt0i2ol63")).toMatchObject({ state: "closed", standing: "held" });
  await expect.poll(() => get(`sessions/${scheduledId}`)).toMatchObject({ state: "announced", turnout: { cast: 11 } });
});
