// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { makePng } from "#test/functions/adapters/inspection/make-images.ts";
import { launchBrowser } from "./support/browser.ts";
import { chooseFileToCompare } from "./support/choose-file-to-compare.ts";
import { officerOf } from "./support/cooperatives.ts";
import { findLayoutProblems, findPageProblems } from "./support/find-page-problems.ts";
import { mainPages } from "./support/inspect-pages.ts";
import { imitateOldBrowser } from "./support/old-browser.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";
import { productPages } from "./support/product-pages.ts";
import { watchPage } from "./support/watch-page.ts";

const stage = inject("stage");

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

describe("without the newer CSS and functions", () => {
  it.each(productPages(stage).filter(({ name }) => mainPages.has(name)))("$name is readable", async (productPage) => {
    await using visit = await openBrowserPage(browser, stage.url, { as: productPage.as });
    const { page } = visit;
    await imitateOldBrowser(page);
    using watched = watchPage(page);
    await page.goto(productPage.path);
    await productPage.act?.(page);
    expect(await findLayoutProblems(page)).toEqual([]);
    expect(watched.consoleErrors).toEqual([]);
  });

  it("a certificate keeps its frame", async () => {
    await using visit = await openBrowserPage(browser, stage.url, { as: officerOf("htx-nam-yang") });
    const { page } = visit;
    await imitateOldBrowser(page);
    await page.goto(`/nominations/${stage.nominations.closed}`);
    const frame = 'getComputedStyle(document.querySelector(".certificate > div"))';
    expect(await page.evaluate(`[${frame}.borderTopStyle, ${frame}.outlineStyle]`)).toEqual(["double", "solid"]);
    expect(await findLayoutProblems(page)).toEqual([]);
  });
});

describe("when a script fails", () => {
  const as = officerOf("htx-cong-bang-po-ko");
  const photo = { name: "anh.png", mimeType: "image/png", buffer: makePng(9, 20) };

  async function startDraft(page: Page, teamName: string) {
    await page.goto("/nominations/new?season=dot-xuat-2022&award=MERIT_BCH");
    await page.locator("input[value=team]").check();
    await page.locator("#teamName").fill(teamName);
    await page.getByRole("button", { name: "Tạo hồ sơ" }).click();
    await page.locator("#merit").waitFor();
    await page.waitForLoadState();
  }

  it.each([
    ["setting up", "Document.prototype.createElement = undefined"],
    ["storing", "Object.defineProperty(globalThis, 'localStorage', { value: null }); delete globalThis.FormData"],
    ["sending", "delete globalThis.XMLHttpRequest"],
  ])("while %s, an officer still starts a dossier and uploads a paper", async (step, sabotage) => {
    await using visit = await openBrowserPage(browser, stage.url, { as });
    const { page } = visit;
    using watched = watchPage(page);
    await page.addInitScript(sabotage);
    await startDraft(page, `Tổ ${step}`);
    await page.locator("#minutes-file").setInputFiles(photo);
    await page.locator("#minutes .unsent").waitFor();
    await page.locator("#minutes-file + button").click();
    await page.locator("#minutes .file").waitFor();
    expect(watched.consoleErrors).not.toEqual([]);
  });

  it("several chosen files are given back, because the plain form sends one", async () => {
    await using visit = await openBrowserPage(browser, stage.url, { as });
    const { page } = visit;
    await page.addInitScript("delete globalThis.XMLHttpRequest");
    await startDraft(page, "Tổ hai ảnh");
    await page.locator("#minutes-file").setInputFiles([photo, { ...photo, name: "anh-2.png" }]);
    await page.getByText("Chưa tải lên được").waitFor();
    const input = 'document.querySelector("#minutes-file")';
    expect(await page.evaluate(`[${input}.files.length, ${input}.multiple, ${input}.disabled]`)).toEqual([
      0,
      false,
      false,
    ]);
  });

  it("a file is compared by the server at the second press", async () => {
    await using visit = await openBrowserPage(browser, stage.url);
    const { page } = visit;
    await page.addInitScript("delete Blob.prototype.arrayBuffer");
    await page.goto(stage.decision);
    const buffer = await (await page.request.get(`${stage.decision}/decision.pdf`)).body();
    await chooseFileToCompare(page, buffer);
    await page.click("form[data-compare] button");
    await page.getByText("Trình duyệt chưa đọc được tệp").waitFor();
    await page.click("form[data-compare] button");
    expect(await page.locator(".notice.done h2").first().textContent()).toBe("Đúng là tệp đã ban hành");
  });
});

describe("a passkey inside an app", () => {
  const iPhone = "Mozilla/5.0 (iPhone; CPU iPhone OS 16_6 like Mac OS X) AppleWebKit/605.1.15 Mobile/15E148";
  const refuse = "navigator.credentials.get = () => Promise.reject(new DOMException('', 'NotAllowedError'))";

  it.each([
    ["lacks passkeys", "delete globalThis.PublicKeyCredential; delete Navigator.prototype.credentials", undefined],
    ["refuses them", refuse, iPhone],
  ])("that %s leads to Chrome or Safari, with a link to copy", async (_name, limit, userAgent) => {
    const permissions = ["clipboard-read", "clipboard-write"];
    await using visit = await openBrowserPage(browser, stage.url, { permissions, ...(userAgent && { userAgent }) });
    const { page } = visit;
    await page.addInitScript(limit);
    await page.goto("/sign-in/passkey?to=%2Fdesk");
    await page.getByRole("button", { name: "Đăng nhập" }).click();
    await page.getByRole("button", { name: "Chép đường dẫn" }).click();
    expect(await page.locator("p[data-failed]").textContent()).toMatch(/^(?!.*bấm lại).*Chrome hoặc Safari/u);
    expect(await page.evaluate("navigator.clipboard.readText()")).toBe(page.url());
    expect(await findPageProblems(page)).toEqual([]);
  });

  it("is not suspected when somebody cancels in Safari", async () => {
    await using visit = await openBrowserPage(browser, stage.url, { userAgent: `${iPhone} Safari/604.1` });
    const { page } = visit;
    await page.addInitScript(refuse);
    await page.goto("/sign-in/passkey");
    await page.getByRole("button", { name: "Đăng nhập" }).click();
    await page.getByText("Xin bấm lại").waitFor();
    expect(await page.getByRole("button", { name: "Chép đường dẫn" }).count()).toBe(0);
  });
});
