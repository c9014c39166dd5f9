// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { type DossierFile, readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { launchBrowser } from "./support/browser.ts";
import { officerOf } from "./support/cooperatives.ts";
import { press, tabTo, type } from "./support/keyboard.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

const stage = inject("stage");
const award = getAward("MERIT_BCH").name.vi;

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

const openWithoutScripts = (as?: string) => openBrowserPage(browser, stage.url, { as, javaScriptEnabled: false });

/** Chooses a file with the keyboard and uploads it directly to S3. */
const uploadFile = async (page: Page, { slot, fileName, mediaType, bytes }: DossierFile) => {
  const field = page.locator(`#${slot}-file`);
  await tabTo(page, field);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.keyboard.press("Enter")]);
  await chooser.setFiles({ name: fileName, mimeType: mediaType, buffer: Buffer.from(bytes) });
  await press(page, page.locator(`form:has(#${slot}-file) button.button`));
  // The page refreshes itself while the upload is inspected, which would drop the focus. One
  // selector checks both conditions, because neither element exists between two loads.
  await page.locator(`html:not(:has(meta[http-equiv=refresh])) #${slot} .file-what > a`).waitFor();
};

it("lets an officer nominate on a phone using only the keyboard, without JavaScript", async () => {
  await using visit = await openWithoutScripts(officerOf("htx-nam-yang"));
  const { page } = visit;
  // Listen from the start. A listener added just before the key press may reach the page after it,
  // and the native dialog would open instead.
  page.on("filechooser", () => undefined);
  await page.goto("/nominations");
  await press(page, page.locator("main a[href='/nominations/new']"));
  await press(page, page.locator("a[href$='award=MERIT_BCH']"));
  await tabTo(page, page.locator("#season"));
  // The unit already has a certificate's dossier in each of the other seasons.
  const options = await page.locator("[name=season]").all();
  const seasons = await Promise.all(options.map((option) => option.getAttribute("value")));
  for (let step = 0; step < seasons.indexOf("bang-khen-2022"); step += 1) await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Space");
  await press(page, page.locator("main form button"));
  await press(page, page.locator("#achievement-report p > a"));

  const next = () => press(page, page.locator("main form button").first());
  await type(page, page.locator("#about"), "Trồng và bán cà phê.");
  await type(page, page.locator("#achievements"), "- Doanh thu năm 2022 tăng 20 %.");
  await type(page, page.locator("#methods"), "Bán chung cho một nhà máy.");
  await next();
  await type(page, page.locator("#members"), "46");
  await type(page, page.locator("#revenue"), "3,2 tỷ");
  await next();
  await next();
  // The officer is also the unit's head, so confirms the report and letter here.
  await tabTo(page, page.locator("#who"));
  await page.keyboard.press("Space");
  await next();

  const [minutes] = readSampleDossier("htx-cong-bang-po-ko", "MERIT_BCH").filter(({ slot }) => slot === "minutes");
  for (const paper of minutes ? [minutes] : []) {
    await uploadFile(page, paper);
    expect(new URL(page.url()).origin).toBe(stage.url);
    await page.locator("#minutes .notice.done:focus").waitFor();
  }
  await press(page, page.getByRole("button", { name: "Xem lại và nộp" }));
  await press(page, page.locator("form.confirm button, main form button").last());
  expect(await page.locator(".notice.done").count()).toBe(1);
  expect(await page.locator(".track [aria-current=step]").textContent()).toContain("Tỉnh thẩm định");
});

it("lets a reviewer approve through the emailed link", async () => {
  const saying = `HTX Nam Yang, ${award}`;
  const review = await waitForReviewPath(stage.url, demoReviewerFor("Gia Lai"), saying);
  await using visit = await openWithoutScripts();
  const { page } = visit;
  await page.goto(await waitForEmailedLink(stage.url, demoReviewerFor("Gia Lai"), "review", ""));
  await press(page, page.locator(`main a[href='${review}']`).last());
  await tabTo(page, page.locator("input[value=approve]"));
  await page.keyboard.press("Space");
  await press(page, page.locator(".send button"));
  // The next review is already open. Random ids decide whether it is one dossier or a list.
  expect(new URL(page.url()).pathname).not.toBe(review);
  expect(await page.locator("input[value=approve], input[name=approve]").count()).toBeGreaterThan(0);
  await press(page, page.locator(".notice.done a"));
  expect(await page.locator("h1").textContent()).toContain("đồng ý");
  expect(await page.locator("main form").count()).toBe(0);
});

it("lets a voter cast a ballot on a phone of 360 pixels", async () => {
  await using visit = await openWithoutScripts();
  const { page } = visit;
  await page.goto(stage.links.shortBallot);
  await tabTo(page, page.locator("input[value=agree]").first());
  await page.keyboard.press("Space");
  await press(page, page.locator("button[value=review]"));
  expect(await page.locator("dl.summary").textContent()).toContain("Đồng ý");
  await press(page, page.locator("button[value=cast]"));
  expect(await page.locator(".notice.done").textContent()).toContain("Đã nhận phiếu");
});
