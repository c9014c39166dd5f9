import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { demoUsers } from "../../infra/local/demo/demo-users.ts";
import { openBrowserPage } from "./open-browser-page.ts";
import { launchBrowser } from "./browser.ts";
import { findPageFaults } from "./find-page-faults.ts";
import { productPages } from "./product-pages.ts";
import { watchPage } from "./watch-page.ts";

const offices: readonly (string | undefined)[] = [demoUsers.desk, "quantri@lmhtxvn.example"];

/**
 * Defines the page checks for the desk's and administrator's pages, or for all others, so that two
 * test files can run them in parallel.
 */
export const inspectPages = (of: "offices" | "everybody else") => {
  const stage = inject("stage");
  const pages = productPages(stage).filter(({ as }) => offices.includes(as) === (of === "offices"));
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser.close());

  describe(`every page of ${of}, narrow and wide, in light and dark mode`, () => {
    it.each(pages)("$name has no accessibility, layout or console faults", async (productPage) => {
      await using visit = await openBrowserPage(browser, stage.url, { as: productPage.as });
      const { page } = visit;
      const { consoleErrors, requestedUrls } = watchPage(page);
      await page.goto(productPage.path);
      await productPage.act?.(page);
      expect(await findPageFaults(page)).toEqual([]);
      expect(consoleErrors).toEqual([]);
      const origins = new Set(requestedUrls.map((url) => new URL(url).origin));
      const own = [stage.url, stage.store];
      expect([...origins].filter((origin) => !own.includes(origin))).toEqual([]);
    });
  });
};
