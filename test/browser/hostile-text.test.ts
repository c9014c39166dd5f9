// @module-tag premerge

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { launchBrowser } from "./support/browser.ts";
import { officerOf } from "./support/cooperatives.ts";
import { findPageProblems } from "./support/find-page-problems.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";
import { watchPage } from "./support/watch-page.ts";

const stage = inject("stage");
const as = officerOf("htx-nam-yang");
const markup = `"><script>window.taken=1</script><img src=x onerror="window.taken=1">`;
const formula = `=HYPERLINK("https://example.org","bấm")`;
const rightToLeftText = "\u202egnort nàv cốđ máiG\u202c";

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

const start = "/nominations/new?season=dot-xuat-2022&award=MERIT_BCH";

it("renders markup and formulas in form input as plain text on every page", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  const { consoleErrors } = watchPage(page);
  await page.goto(start);
  await page.locator("input[value=team]").check();
  await page.locator("#teamName").fill(`Tổ ${markup} ${formula}`);
  await page.locator("main form button").click();
  const id = /\/nominations\/(n-\w+)/.exec(page.url())?.[1] ?? "";
  await page.goto(`/nominations/${id}/details`);
  await page.locator("#achievements").fill(`${markup}\n${formula}\n${rightToLeftText}`);
  await page.locator("main form button").first().click();
  for (const path of ["/nominations", `/nominations/${id}`, `/nominations/${id}/submit`]) {
    await page.goto(path);
    expect(await page.locator("main").textContent()).toContain(markup);
    expect(await page.locator("main").textContent()).toContain(formula);
    expect(await page.locator("main script, main img").count()).toBe(0);
    expect(await page.evaluate("window.taken")).toBeUndefined();
    expect(await findPageProblems(page)).toEqual([]);
  }
  expect(consoleErrors).toEqual([]);
});

it("rejects a name of 1,000 characters and keeps it in the field", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  const name = "Ngườinôngdân".repeat(84).slice(0, 1_000);
  await page.goto(start);
  await page.locator("input[value=team]").check();

  await page.locator("#teamName").fill(name);
  await page.locator("main form button").click();
  expect(await page.locator("#errors a").first().getAttribute("href")).toBe("#teamName");
  expect(await page.locator("#teamName").inputValue()).toBe(name);
  expect(await findPageProblems(page)).toEqual([]);
});

it("keeps the desk's layout intact with a long, hostile filter value", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as: demoUsers.desk });
  const { page } = visit;
  await page.goto(`/desk?province=${encodeURIComponent(markup + rightToLeftText + "W".repeat(900))}`);
  expect(await page.locator("main script, main img").count()).toBe(0);
  expect(await findPageProblems(page)).toEqual([]);
});
