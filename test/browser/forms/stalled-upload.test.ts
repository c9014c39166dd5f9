// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { launchBrowser } from "../support/browser.ts";
import { officerOf } from "../support/cooperatives.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const stage = inject("stage");
const as = officerOf("htx-van-tai-dien-hong");

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

const fileInput = "#evidence-file";
const retryButton = `form:has(${fileInput}) button.button`;

/** Opens the checklist with a clock that moves only when the test says so. */
async function openChecklist(page: Page) {
  await page.clock.install({ time: 0 });
  await page.goto(`/nominations/${stage.nominations.draft}/files`);
  await page.getByText("Giấy tờ khác, nếu có").click();
  await page.clock.pauseAt(600_000);
}

/** No test here lets a file reach the dossier, which other tests share. */
const chooseFile = (page: Page, bytes = 1) =>
  page.locator(fileInput).setInputFiles({ name: "anh.png", mimeType: "image/png", buffer: Buffer.alloc(bytes) });

const renewal = /[?&]renew=/;

const isUpload = (request: { method: () => string }) => request.method() === "POST";

it("offers to send again after 60 seconds without progress", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await openChecklist(page);
  await page.route(stage.store, () => undefined);
  await Promise.all([page.waitForRequest(isUpload), chooseFile(page)]);

  await page.clock.runFor(59_000);
  expect(await page.locator(fileInput).isDisabled()).toBe(true);
  await page.clock.runFor(1000);
  await page.getByText("Chưa tải lên được").waitFor();
  expect(await page.locator(fileInput).isEnabled()).toBe(true);

  await Promise.all([page.waitForRequest(isUpload), page.locator(retryButton).click()]);
  expect(await page.locator("form[data-upload] [role=status]").textContent()).toContain("Đang tải lên");
});

/** Keeps the key of each tab's latest upload in its `sentKey`. */
const recordKeys = (page: Page) =>
  page.context().addInitScript(`{
    const { send } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.send = function (body) {
      window.sentKey = body.get("key");
      send.call(this, body);
    };
  }`);

async function readKeySentBy(page: Page, act: () => Promise<void>): Promise<string> {
  await Promise.all([page.waitForRequest(isUpload), act()]);
  return page.evaluate<string>("sentKey");
}

async function sendFromNewPage(page: Page): Promise<string> {
  await page.goto(`/nominations/${stage.nominations.draft}/files`);
  await page.getByText("Giấy tờ khác, nếu có").click();
  return readKeySentBy(page, () => chooseFile(page));
}

it("names a stalled upload as abandoned in the next one, also after a reload", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  page.on("dialog", (dialog) => void dialog.accept());
  await page.route(stage.store, () => undefined);
  await recordKeys(page);

  const stalledBatch = (await sendFromNewPage(page)).split("/").at(-1);
  expect((await sendFromNewPage(page)).split("/not/")[1]).toBe(`${stalledBatch}.0`);
});

it("sends a file again as a new upload, once another tab has abandoned the first", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await page.context().route(stage.store, (route) => route.abort());
  await recordKeys(page);
  const retry = () => readKeySentBy(page, () => page.locator(retryButton).click());

  const cutBatch = (await sendFromNewPage(page)).split("/").at(-1);
  expect((await retry()).split("/").at(-1)).toBe(cutBatch);
  await page.locator(retryButton).waitFor();

  const abandoned = `/not/${cutBatch}.0`;
  expect(await sendFromNewPage(await page.context().newPage())).toContain(abandoned);
  expect(await retry()).toContain(abandoned);
});

it("offers to send again if the renewal of an expired form stalls", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await openChecklist(page);
  await page.route(stage.store, (route) =>
    route.fulfill({ status: 403, headers: { "access-control-allow-origin": "*" } }),
  );
  await page.route(renewal, () => undefined);
  await Promise.all([page.waitForRequest(renewal), chooseFile(page)]);

  await page.clock.runFor(60_000);
  await page.locator(retryButton).waitFor();
  expect(await page.locator(fileInput).isEnabled()).toBe(true);
});

it("renews a form whose credentials have ended, and one that is an hour old", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await openChecklist(page);
  const requests: string[] = [];
  page.on("request", (request) => requests.push(renewal.test(request.url()) ? "renew" : request.method()));
  await page.route(stage.store, (route) =>
    route.fulfill({
      status: 400,
      headers: { "access-control-allow-origin": "*" },
      body: "<Error><Code>ExpiredToken</Code></Error>",
    }),
  );
  await chooseFile(page);
  await page.locator(retryButton).waitFor();
  expect(requests.splice(0).filter((kind) => kind !== "GET")).toEqual(["POST", "renew", "POST"]);

  await page.clock.fastForward(3_600_000);
  await Promise.all([page.waitForRequest(isUpload), page.locator(retryButton).click()]);
  expect(requests.filter((kind) => kind !== "GET")).toEqual(["renew", "POST"]);
});

it("only offers a retry when the line is silent after the last byte, and goes on when the answer comes", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await openChecklist(page);
  const answer = Promise.withResolvers<undefined>();
  await page.route(stage.store, async (route) => {
    await answer.promise;
    await route.fulfill({ status: 204, headers: { "access-control-allow-origin": "*" } });
  });
  // A routed request reports no progress. A proxy makes it report the last byte at once.
  await page.evaluate(`{
    const { send } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.send = function (body) {
      send.call(this, body);
      const written = new ProgressEvent("progress", { lengthComputable: true, loaded: 1, total: 1 });
      queueMicrotask(() => this.upload.dispatchEvent(written));
    };
  }`);
  await Promise.all([page.waitForRequest(isUpload), chooseFile(page)]);

  await page.clock.runFor(60_000);
  await page.getByText("chưa biết tệp đã tới nơi chưa").waitFor();
  expect(await page.locator(retryButton).textContent()).toBe("Gửi lại");
  answer.resolve(undefined);
  await page.waitForURL(/sent=evidence/);
});

it("lets a slow upload that moves go on for more than ten minutes", async () => {
  await using visit = await openBrowserPage(browser, stage.url, { as });
  const { page } = visit;
  await openChecklist(page);
  const network = await page.context().newCDPSession(page);
  const line = { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput: 20_000 };
  await network.send("Network.emulateNetworkConditions", line);
  await page.evaluate(`{
    const { send } = XMLHttpRequest.prototype;
    XMLHttpRequest.prototype.send = function (body) {
      window.nextProgress = () => new Promise((resolve) => {
        this.upload.addEventListener("progress", () => resolve("moving"), { once: true });
        this.addEventListener("loadend", () => resolve("ended"));
        if (this.readyState !== XMLHttpRequest.OPENED) resolve("ended");
      });
      send.call(this, body);
    };
  }`);
  await Promise.all([page.waitForRequest(isUpload), chooseFile(page, 4_000_000)]);

  for (let seconds = 0; seconds < 660; seconds += 55) {
    expect(await page.evaluate("nextProgress()")).toBe("moving");
    await page.clock.runFor(55_000);
  }
  expect(await page.locator(fileInput).isDisabled()).toBe(true);
});
