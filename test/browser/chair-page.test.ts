// @module-tag long

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { decideTie } from "#functions/votes/tie/decide-tie.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { startSessionWorkflow } from "#test/functions/votes/session-machine.ts";
import { agreeTo, voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { launchBrowser } from "./support/browser.ts";
import { findPageProblems } from "./support/find-page-problems.ts";
import { stylesheet } from "./support/stylesheet.ts";

const provinces = ["kon-tum", "gia-lai", "dak-lak", "dak-nong", "lam-dong"];
const states: Record<string, string> = {};
let browser: Browser;

/**
 * The demo season has no tie, so this creates one (five nominees for four places, twice) and
 * captures the chair's pages.
 */
beforeAll(async () => {
  browser = await launchBrowser();
  const deps = await voteFixture({ flagsPerCluster: 4 });
  // The fixture names cooperatives after their keys, which the page check refuses.
  const organisations = sampleRegistry.organisations
    .filter(({ kind }) => kind === "cooperative")
    .map((unit, index) => ({ ...unit, name: `HTX Số ${index + 1}` }));
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  for (const [at, province] of provinces.entries()) {
    const nominee = { kind: "collective", name: `HTX Số ${at + 1}`, organisationId: `htx-${province}` } as const;
    await deps.nominate(at + 1, province, { nominee });
  }
  await deps.open(1);
  const run = await startSessionWorkflow(deps, 1);
  for (let round = 1; round <= 2; round += 1) {
    for (const [at, province] of provinces.entries()) {
      const others = [1, 2, 3, 4, 5].filter((number) => number !== at + 1);
      await deps.cast(`an-${province}`, agreeTo(...others));
    }
    await run.resume();
  }
  const chair = async (fields?: [string, string][]) =>
    String((await decideTie(deps, aBallotRequest(deps.chairToken(), fields))).body);
  const chosen = [1, 2, 3, 4].map((number): [string, string] => ["chosen", anId("n", number)]);
  states["asked"] = await chair();
  states["mistaken"] = await chair([["reason", " "]]);
  await chair([...chosen, ["reason", "Phong trào bền hơn"]]);
  states["decided"] = await chair();
  await run.close();
  await deps.close();
});
afterAll(() => browser.close());

it.each(["asked", "mistaken", "decided"])(
  "the chair's page (%s) has no accessibility or layout problems",
  async (state) => {
    const page = await browser.newPage();
    await page.route("**/*", (route) =>
      route.request().resourceType() === "document"
        ? route.fulfill({ body: states[state] ?? "", contentType: "text/html; charset=utf-8" })
        : route.request().resourceType() === "stylesheet"
          ? route.fulfill({ body: stylesheet, contentType: "text/css" })
          : route.fulfill({ status: 404, body: "" }),
    );
    await page.goto("http://localhost/chair");
    expect(await page.locator("h1").count()).toBe(1);
    expect(await findPageProblems(page)).toEqual([]);
    await page.close();
  },
);
