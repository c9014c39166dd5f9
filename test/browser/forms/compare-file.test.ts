// @module-tag long

import { createHash } from "node:crypto";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { assetPaths } from "#functions/platform/assets/paths.ts";
import { launchBrowser } from "../support/browser.ts";
import { chooseFileToCompare } from "../support/choose-file-to-compare.ts";
import { press } from "../support/keyboard.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";
import { recordRequests, type RecordedRequest } from "../support/record-requests.ts";

const stage = inject("stage");
const megabyte = 1024 * 1024;

let browser: Browser;
let issued: Buffer;
beforeAll(async () => {
  browser = await launchBrowser();
  const answer = await fetch(`${stage.url}${stage.decision}/decision.pdf`);
  issued = Buffer.from(await answer.arrayBuffer());
});
afterAll(() => browser.close());

const withOneByteChanged = () => {
  const bytes = Buffer.from(issued);
  bytes[bytes.length - 10]! ^= 1;
  return bytes;
};
const update = Buffer.from("\n40 0 obj\n<<>>\nendobj\nxref\n0 0\ntrailer\n<<>>\n%%EOF\n");

const differs = "Tệp này khác tệp của quyết định";

/** Files to compare, each with its verdict on the decision's page, and after an upload if that differs. */
const fileCases = [
  { file: "the issued file", bytes: () => issued, said: "Đúng là tệp đã ban hành" },
  {
    file: "one byte changed",
    bytes: withOneByteChanged,
    said: differs,
    uploaded: "Không phải tệp đã ban hành",
  },
  {
    file: "something added after the signature",
    bytes: () => Buffer.concat([issued, update]),
    said: "Không phải tệp đã ban hành: có nội dung thêm vào sau chữ ký",
  },
  {
    file: "no PDF at all",
    bytes: () => Buffer.from("giấy khác"),
    said: differs,
  },
];

const send = async (page: Page, bytes: Buffer) => {
  await chooseFileToCompare(page, bytes);
  await press(page, page.locator("form[data-compare] button"));
};
const readVerdict = async (page: Page) => {
  const notice = page.locator("main .notice").first();
  const box = await notice.boundingBox();
  expect((box?.x ?? 0) + (box?.width ?? 999)).toBeLessThanOrEqual(360);
  return notice.locator("h2").textContent();
};

describe("with JavaScript", () => {
  /** Opens the decision's page and records every later request that could carry data. */
  const openRecordedPage = async () => {
    const visit = await openBrowserPage(browser, stage.url);
    const { page } = visit;
    await page.goto(stage.decision);
    const requests = recordRequests(page, stage.url);
    return { page, requests, [Symbol.asyncDispose]: () => visit[Symbol.asyncDispose]() };
  };
  const expectNothingSent = (requests: readonly RecordedRequest[]) => {
    expect(requests.length).toBeGreaterThan(0);
    expect(requests.filter(({ method, bytes }) => method !== "GET" || bytes > 0)).toEqual([]);
  };

  it.each(fileCases)("gives a verdict on $file without uploading it", async ({ bytes, said }) => {
    await using visit = await openRecordedPage();
    const { page, requests } = visit;
    await chooseFileToCompare(page, bytes());
    expect(requests).toEqual([]);
    await press(page, page.locator("form[data-compare] button"));
    await page.waitForURL(/[?]file=[0-9a-f]{64}/);
    expect(await readVerdict(page)).toBe(said);
    expectNothingSent(requests);
  });

  it("checks a large dropped file without uploading it", async () => {
    await using visit = await openRecordedPage();
    const { page, requests } = visit;
    const dropped = await page.evaluateHandle(`(() => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(${6 * megabyte})], "lớn.pdf"));
      return transfer;
    })()`);
    await page.dispatchEvent("form[data-compare]", "drop", { dataTransfer: dropped });
    await page.waitForURL(/[?]file=[0-9a-f]{64}/);
    expect(await readVerdict(page)).toBe(differs);
    expectNothingSent(requests);
  });

  it("the request recorder catches data sent to the icon's URL", async () => {
    await using visit = await openRecordedPage();
    const { page, requests } = visit;
    const icon = `${stage.url}${assetPaths.icon}`;
    await page.goto(`${icon}?data=1`);
    await page.goto(stage.decision);
    const posted = page.waitForRequest((request) => request.method() === "POST");
    await page.evaluate(`{
      const form = document.querySelector("form[data-compare]");
      form.action = ${JSON.stringify(icon)};
      form.submit();
    }`);
    await posted;
    expect(requests.filter(({ url }) => url.startsWith(icon))).toMatchObject([
      { method: "GET", url: `${icon}?data=1` },
      { method: "POST", url: icon },
    ]);
  });
});

it("asks for the file when a link already contains the genuine hash, as a forgery's would", async () => {
  const sha256 = createHash("sha256").update(issued).digest("hex");
  const address = `${stage.url}${stage.decision}?file=${sha256}`;
  await using visit = await openBrowserPage(browser, stage.url);
  const { page } = visit;
  await page.goto(address);
  expect(await readVerdict(page)).toBe("Chưa so tệp nào");
  // Follows the link from another origin.
  await page.goto(`data:text/html,<a href="${address}">QR</a>`);
  await press(page, page.locator("a"));
  expect(await readVerdict(page)).toBe("Chưa so tệp nào");
  await send(page, issued);
  expect(await readVerdict(page)).toBe("Đúng là tệp đã ban hành");
});

describe("without JavaScript", () => {
  const openWithoutScripts = () => openBrowserPage(browser, stage.url, { javaScriptEnabled: false });

  it.each(fileCases)("gives a verdict on $file", async ({ bytes, said, uploaded = said }) => {
    await using visit = await openWithoutScripts();
    await visit.page.goto(stage.decision);
    await send(visit.page, bytes());
    expect(await readVerdict(visit.page)).toBe(uploaded);
  });

  it("finds the decision from the file alone", async () => {
    await using visit = await openWithoutScripts();
    await visit.page.goto("/verify");
    await send(visit.page, issued);
    expect(new URL(visit.page.url()).pathname).toBe(stage.decision);
    expect(await readVerdict(visit.page)).toBe("Đúng là tệp đã ban hành");
    await visit.page.goto("/verify");
    await send(visit.page, withOneByteChanged());
    expect(await readVerdict(visit.page)).toBe("Không phải tệp đã ban hành");
  });

  it.each([4.2, 6])("rejects a file of %s MB as too large, on a page with links", async (size) => {
    await using visit = await openWithoutScripts();
    const { page } = visit;
    await page.goto(stage.decision);
    const answered = page.waitForResponse((response) => response.request().method() === "POST");
    await send(page, Buffer.alloc(size * megabyte));
    expect((await answered).status()).toBe(413);
    expect(await page.locator("body").textContent()).toContain("4 MB");
    expect(await page.locator("main a, body a").count()).toBeGreaterThan(0);
  });
});
