// @module-tag premerge

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "./support/browser.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";
import { startSeasonCopy } from "./support/season-copy.ts";
import type { BrowserSeason } from "./support/seed-browser-season.ts";

let host: SeasonHost;
let stage: BrowserSeason;
let browser: Browser;

// Other tests vote and approve on the shared host, which would look like the scanner's doing.
beforeAll(async () => {
  [{ host, stage }, browser] = await Promise.all([startSeasonCopy(), launchBrowser()]);
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

/** Captures the pages of the desk and of the session's opener, all executions and the emails. */
const snapshotState = async () => {
  await host.settled();
  const desk = await signedInBrowser(stage.url, demoUsers.desk);
  const opener = await signedInBrowser(stage.url, demoUsers.voters["Gia Lai"]);
  const executions = await fetch(`${stage.url}/_local/executions`, {
    headers: { accept: "application/json" },
  });
  const mails = await fetch(`${stage.url}/_local/mail`, {
    headers: { accept: "application/json" },
  });
  return {
    pages: [
      (await desk.open(`/nominations/${stage.nominations.inStage}`)).text,
      (await desk.open("/desk")).text,
      (await desk.open("/decisions")).text,
      (await opener.open(`/sessions/${stage.sessions.open}`)).text,
    ],
    executions: await executions.text(),
    mails: await mails.text(),
  };
};

it.each(["review", "appraisal", "ballot", "sign"] as const)(
  "changes nothing when a link scanner opens an emailed %s link, runs its scripts and follows every link",
  async (kind) => {
    const link = stage.links[kind];
    const before = await snapshotState();
    await using visit = await openBrowserPage(browser, stage.url);
    const { page } = visit;
    const { request } = page.context();
    expect((await request.head(link)).status()).toBe(200);
    await page.goto(link, { waitUntil: "networkidle" });
    const forms = await page.locator("main form").count();
    const found = await page.locator("a[href]").all();
    const addresses = await Promise.all(found.map((one) => one.getAttribute("href")));
    for (const address of new Set(addresses)) {
      const url = new URL(address ?? "", page.url());
      if (url.origin !== stage.url) continue;
      const answer = await request.get(url.href);
      expect(answer.status(), url.pathname).toBeLessThan(500);
      const isPage = answer.headers()["content-type"]?.includes("text/html") === true;
      if (isPage) await page.goto(url.href, { waitUntil: "networkidle" });
    }
    expect(await snapshotState()).toEqual(before);
    await page.goto(link);
    expect(await page.locator("main form").count()).toBe(forms);
    expect(forms).toBeGreaterThan(0);
  },
);
