import type { Browser, CDPSession, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { launchBrowser } from "./browser.ts";
import { findLargeTextProblems, findPageProblems, preloadPageChecks } from "./find-page-problems.ts";
import { openBrowserPage, phoneViewport } from "./open-browser-page.ts";
import { productPages, type ProductPage } from "./product-pages.ts";
import { signInAs } from "./sign-in-as.ts";
import { watchPage } from "./watch-page.ts";

const offices: readonly (string | undefined)[] = [demoUsers.desk, "quantri@lmhtxvn.example"];

/** The pages that a nomination passes on its way to a decision. */
export const mainPages = new Set([
  "sign-in",
  "home-officer",
  "home-desk",
  "choose-award",
  "details",
  "files",
  "submit",
  "show-in-stage",
  "review",
  "ballot",
  "session-open",
  "desk",
  "sign",
  "decision-verified",
  "registry",
]);

/** The pages on which people upload, score, appraise, vote, sign, check and trace also hold at 200% text. */
export const largeTextPages = new Set([
  "files",
  "files-returned",
  "many-papers",
  "show-written",
  "show-draft",
  "show-returned",
  "scores",
  "scores-to-check",
  "review",
  "review-appraisal",
  "submit",
  "ballot",
  "ballot-mistaken",
  "candidate",
  "ballot-review",
  "ballot-receipt",
  "ballot-cast",
  "ballot-announced",
  "receipt-counted",
  "desk",
  "desk-holder",
  "show-in-stage",
  "show-to-desk",
  "alliance",
  "session-preview",
  "session-open",
  "decision-waiting",
  "sign",
  "decision-verified",
]);

/** `.ci/run` checks the main group, and `.ci/long` the other two. */
type PageGroup = "main" | "office" | "other";

function groupOf({ name, as }: ProductPage): PageGroup {
  if (mainPages.has(name) || largeTextPages.has(name)) return "main";
  return offices.includes(as) ? "office" : "other";
}

/** Defines the checks of one group of pages. Each group has a test file, so they run in parallel. */
export const inspectPages = (group: PageGroup) => {
  const stage = inject("stage");
  const pages = productPages(stage).filter((page) => groupOf(page) === group);
  // One tab serves every page, because a new browser context starts a process and compiles axe again.
  let browser: Browser;
  let page: Page;
  let devTools: CDPSession;
  const checkedMarkup = new Set<string>();
  beforeAll(async () => {
    browser = await launchBrowser();
    ({ page } = await openBrowserPage(browser, stage.url));
    await preloadPageChecks(page);
    devTools = await page.context().newCDPSession(page);
  });
  afterAll(() => browser.close());

  describe(`every ${group} page, narrow and wide, in light and dark mode`, () => {
    it.each(pages)("$name has no accessibility, layout or console problems", async (productPage) => {
      await devTools.send("Storage.clearDataForOrigin", {
        origin: stage.url,
        storageTypes: "local_storage",
      });
      await page.context().clearCookies();
      await page.setViewportSize(phoneViewport);
      if (productPage.as !== undefined) await signInAs(page.context(), stage.url, productPage.as);
      using watched = watchPage(page);
      const { consoleErrors, requestedUrls } = watched;
      await page.goto(productPage.path);
      await productPage.act?.(page);
      expect(await findPageProblems(page, checkedMarkup)).toEqual([]);
      if (largeTextPages.has(productPage.name)) expect(await findLargeTextProblems(page)).toEqual([]);
      expect(consoleErrors).toEqual([]);
      const origins = new Set(requestedUrls.map((url) => new URL(url).origin));
      expect([...origins].filter((origin) => origin !== stage.url)).toEqual([]);
    });
  });
};
