// @module-tag premerge

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { launchBrowser } from "../support/browser.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const stage = inject("stage");
let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser({ keepsPagesForBack: true });
});
afterAll(() => browser.close());

/** Returns the text of the previous page. Playwright's own `goBack` never ends for a page that was kept in memory. */
async function goBack(page: Page): Promise<string> {
  await page.evaluate("document.querySelector('main').dataset.left = ''; history.back()");
  const readText = () =>
    page.evaluate<string>("document.querySelector('main:not([data-left])')?.textContent ?? ''").catch(String);
  await expect.poll(readText).toMatch(/phiếu|hồ sơ/iu);
  return readText();
}

it("shows on Back that a ballot was cast, without its receipt, its choices or a resubmit prompt", async () => {
  await using visit = await openBrowserPage(browser, stage.url);
  const { page } = visit;
  const ballot = await waitForEmailedLink(stage.url, demoUsers.voters["Đắk Lắk"], "ballot", "Tây Nguyên");
  await page.goto(ballot);
  // The first attempt lacks an answer.
  await page.locator("button[value=review]").click();
  await page.locator(".error-summary, [role=alert]").first().waitFor();
  await page.waitForLoadState();
  for (const choice of await page.locator("input[value=agree]").all()) await choice.check();
  // The choices are a draft on this device: opening the link again restores them.
  await page.goto(ballot);
  expect(await page.locator("input[value=agree]:not(:checked)").count()).toBe(0);
  await page.locator("button[value=review]").click();
  await page.waitForLoadState();
  await page.locator("button[value=cast]").click();
  await page.waitForLoadState();
  const notice = page.locator(".notice.done");
  expect(await notice.textContent()).toContain("Đã nhận phiếu");
  expect(await page.evaluate("localStorage.length")).toBe(0);
  expect(await page.locator("main a[href^='/receipts']").count()).toBe(0);

  await page.goto("/privacy");
  for (let times = 1; times <= 4; times += 1) {
    const text = await goBack(page);
    expect(text).toContain("Ông/bà đã bỏ phiếu trong phiên này");
    expect(text).not.toContain("Đồng ý");
    expect(await page.locator(".receipt").count()).toBe(0);
  }
});

it("shows on Back neither a checked receipt nor its ballot", async () => {
  await using visit = await openBrowserPage(browser, stage.url);
  const { page } = visit;
  await page.goto(`/receipts?session=${stage.sessions.announced}`);
  await page.locator("#receipt").fill(stage.receipt);
  await page.locator("main form button").click();
  await page.getByText("Lá phiếu của ông/bà đã được đếm").waitFor();
  await page.waitForLoadState();

  await page.goto("/privacy");
  for (let times = 1; times <= 2; times += 1) {
    expect(await goBack(page)).not.toContain("Đồng ý");
    expect(await page.locator("#receipt").inputValue()).toBe("");
  }
});

it("returns to a clean form on Back after a validation error", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as: demoUsers.desk });
  const { page } = visit;
  const form = `/desk/nominations/${stage.nominations.inStage}/freeze`;
  await page.goto(form);
  await page.locator("main form button").last().click();
  await page.locator("main [aria-invalid=true]").first().waitFor();
  await page.waitForLoadState();
  await page.locator(`main a[href^='/nominations/']`).first().click();
  await page.waitForURL(({ pathname }) => pathname.startsWith("/nominations/"));
  await page.goBack();
  expect(new URL(page.url()).pathname).toBe(form);
  expect(await page.locator("main [aria-invalid=true]").count()).toBe(0);
});
