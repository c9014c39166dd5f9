// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { launchBrowser } from "../support/browser.ts";
import { officerOf } from "../support/cooperatives.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const { url, links, nominations } = inject("stage");

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

const readPanel = (page: Page) => page.locator(".submit-panel :is(p, strong)").allTextContents();

it("totals the valid points as they are typed, restored and discarded", async () => {
  await using visit = await openBrowserPage(browser, url, { as: officerOf("htx-van-tai-dien-hong") });
  const { page } = visit;
  await page.goto(`/nominations/${nominations.draft}/scores`);
  const saved = await readPanel(page);
  for (const [index, text] of ["25", "12 điểm", "21", "7,5", "", "0,2"].entries())
    await page.locator("[data-most]").nth(index).fill(text);
  const typed = ["Đã chấm 3/6 tiêu chí", "44,5/100 điểm"];
  expect(await readPanel(page)).toEqual(typed);

  await page.reload();
  expect(await readPanel(page)).toEqual(typed);
  await page.getByRole("button", { name: "Bỏ phần ghi dở" }).click();
  expect(await readPanel(page)).toEqual(saved);
});

it("unfolds the cross-checker's reason while her points need one", async () => {
  await using visit = await openBrowserPage(browser, url);
  await visit.page.goto(links.scores);
  const row = visit.page.locator(".criterion").first();
  await row.locator("input").fill("2");
  expect(await row.locator("textarea").isVisible()).toBe(true);
  await row.locator("input").fill("24");
  expect(await row.locator("textarea").isVisible()).toBe(false);
});

it("keeps the papers in sight beside the last of 30 criteria", async () => {
  await using visit = await openBrowserPage(browser, url, { viewport: { width: 1280, height: 800 } });
  const { page } = visit;
  await page.goto(links.scores);
  // The season's scale of six criteria is locked.
  await page.evaluate(`{
    const row = document.querySelector(".criterion");
    row.insertAdjacentHTML("afterend", row.outerHTML.repeat(24));
  }`);
  await page.locator("[data-most]").last().focus();
  const papers = (await page.locator(".papers").boundingBox())!;
  expect(papers.y + papers.height).toBeGreaterThan(400);
});
