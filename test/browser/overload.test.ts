// @module-tag long

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { startGatedHost } from "#test/local/host/gated-host.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { launchBrowser } from "./support/browser.ts";
import { findPageProblems } from "./support/find-page-problems.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

let host: Awaited<ReturnType<typeof startGatedHost>>;
let browser: Browser;
beforeAll(async () => {
  [host, browser] = await Promise.all([startGatedHost({ running: 1, waiting: 0 }), launchBrowser()]);
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

const press = async (page: Page, name: string) => {
  const [response] = await Promise.all([
    page.waitForResponse((one) => one.request().method() === "POST"),
    page.waitForEvent("load"),
    page.getByRole("button", { name }).click(),
  ]);
  return response;
};

type Echo = { rawQueryString: string; body: string; headers: Record<string, string> };
const decodeBody = ({ body }: Echo) => Buffer.from(body, "base64").toString();

it("sends a refused form again without script, also after a second refusal", async () => {
  await using opened = await openBrowserPage(browser, host.url, { javaScriptEnabled: false });
  const { page } = opened;
  await page.goto("/forms");
  await page.locator("textarea").fill('Dòng "một" &amp;\n<b>hai</b>');
  const free = await host.occupy();
  const refused = await press(page, "Text");
  expect([refused.status(), (await press(page, "Gửi lại")).status()]).toEqual([503, 503]);
  await free();
  const echo = (await (await press(page, "Gửi lại")).json()) as Echo;
  expect(decodeBody(echo)).toBe(refused.request().postData());
  expect(echo).toMatchObject({ rawQueryString: "part=2", headers: { origin: "null" } });
});

it("sends a refused file again on reload", async () => {
  await using opened = await openBrowserPage(browser, host.url, { javaScriptEnabled: false });
  const { page } = opened;
  await page.goto("/forms");
  await using folder = await createTempFolder();
  const file = join(folder.path, "scan.pdf");
  writeFileSync(file, "%PDF-1.7");
  await page.locator("input").setInputFiles(file);
  const free = await host.occupy();
  expect((await press(page, "Upload")).status()).toBe(503);
  await free();
  expect(decodeBody((await (await page.reload())?.json()) as Echo)).toContain("%PDF-1.7");
});

it("shows an accessible page", async () => {
  await using opened = await openBrowserPage(browser, host.url);
  await opened.page.goto("/forms");
  const free = await host.occupy();
  await press(opened.page, "Text");
  await free();
  expect(await findPageProblems(opened.page)).toEqual([]);
});
