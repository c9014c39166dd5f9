// @module-tag long

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { seedSeasonInProgress } from "#infra/scenarios/demo/seed.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { hostCommands, spawnHostProcess } from "../host/spawn-host-process.ts";
import { createTempFolder } from "../host/test-host.ts";

const asBrowser = { headers: { accept: "text/html", "accept-language": "en" } };

it("serves the tour while it plays, carries out an early click afterwards, and leaves the decision to an office that signs by itself", async () => {
  await using folder = await createTempFolder();
  await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path, DEMO: "1", SEAL_MODE: "external" });
  const url = await vi.waitUntil(() => /^suy-ton: open (\S+) now/mu.exec(host.stderr())?.[1], 120_000);
  const home = await fetch(`${url}/_local/tour`, asBrowser);
  expect(await home.text()).toMatch(/\d of 8 scenes played.*Open my dossier/su);
  expect(host.stdout()).toBe("");
  // The answer waits for the whole demonstration, and `fetch` gives up after five minutes.
  const headers = { "content-type": "application/x-www-form-urlencoded" };
  const earlyClick = once(request(`${url}/_local/tour`, { method: "POST", headers }).end("action=trace"), "response");

  await host.ready();
  expect(host.stdout().split("\n")[0]).toBe(`ready ${url}`);
  const [answer] = (await earlyClick) as [IncomingMessage];
  answer.resume();
  expect(answer.headers.location).toMatch(/^\/nominations\/n-/u);
  expect(await (await fetch(`${url}/_local/tour`, asBrowser)).text()).not.toContain("scenes played");
  const progress = await (await fetch(`${url}/_local/tour/preparation`, asBrowser)).text();
  expect([progress.includes("is ready"), progress.includes("refresh")]).toEqual([true, false]);
  const { links } = await (await signedInBrowser(url, demoUsers.desk)).open("/");
  expect(links.map(({ href }) => href)).toContainEqual(expect.stringMatching(/\/decisions\/d-\w+\/issue$/u));
});

it("exits with the page's words and the way out if the demonstration fails, also at the next start", async () => {
  await using folder = await createTempFolder();
  // The seasons have closed by then, so the first dossier is refused.
  writeFileSync(join(folder.path, "clock.txt"), String(Date.parse("2024-06-03T01:30:00Z") - Date.now()));
  for (const opening of ["playing the demonstration", "continuing the unfinished demonstration"]) {
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path, DEMO: "1" });
    expect([await host.exited, host.stdout()]).toEqual([1, ""]);
    expect(host.stderr()).toContain(opening);
    expect(host.stderr()).toMatch(/stopped at "dossiers are written and sent in": .*đợt xét.*set DEMO=0/isu);
  }
});

it("reports no failure when it is stopped during the demonstration", async () => {
  await using folder = await createTempFolder();
  await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path, DEMO: "1" });
  await vi.waitUntil(() => host.stderr().includes("dossiers are written and sent in"), 300_000);
  expect(await host.kill("SIGINT")).toBe(0);
  expect(host.stderr()).not.toContain("the demonstration stopped");
});

it("can play each scene again, as a start after an interruption does", async () => {
  await using host = await startSeasonHost();
  const { baseUrl, scene } = createScenarioContext(host.url);
  await seedSeasonInProgress({
    baseUrl,
    scene: async (at, what, act) => {
      await scene(at, what, act);
      await host.settled();
      closeBrowsers();
      await act();
    },
  });
  const statuses = [1, 2].map(async (number) => (await fetch(`${host.url}/verify/${number}/2022`)).status);
  expect(await Promise.all(statuses)).toEqual([200, 404]);
});
