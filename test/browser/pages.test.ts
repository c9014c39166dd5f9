// @module-tag premerge

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { launchBrowser } from "./support/browser.ts";
import { inspectPages } from "./support/inspect-pages.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

const stage = inject("stage");
const maxBytes = 150_000;

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

inspectPages("main");

it.each(["/", stage.links.review])("transfers less than 150 KB on a first visit", async (path) => {
  await using visit = await openBrowserPage(browser, stage.url);
  const sizes: Promise<number>[] = [];
  visit.page.on("requestfinished", (request) => {
    sizes.push(request.sizes().then((size) => size.responseBodySize + size.responseHeadersSize));
  });
  await visit.page.goto(path, { waitUntil: "networkidle" });
  const bytes = (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
  expect(bytes).toBeGreaterThan(5_000);
  expect(bytes).toBeLessThan(maxBytes);
});
