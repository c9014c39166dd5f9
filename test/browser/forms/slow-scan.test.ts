// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { draftNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { makePng } from "#test/functions/adapters/inspection/make-images.ts";
import { buildProposal } from "#test/journeys/support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "../support/browser.ts";
import { findPageProblems } from "../support/find-page-problems.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const lagMs = 600_000;

let host: SeasonHost;
let browser: Browser;
beforeAll(async () => {
  [host, browser] = await Promise.all([startSeasonHost({ env: { SCAN_LAG_MS: String(lagMs) } }), launchBrowser()]);
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

async function finishScans() {
  await host.clock.advance(lagMs);
  await host.settled();
}

async function openDraft(person: string) {
  const proposal = buildProposal({ person, award: "MERIT_CHAIR" });
  const id = await draftNomination(host.url, proposal);
  const visit = await openBrowserPage(browser, host.url, { as: proposal.officer });
  await visit.page.goto(`/nominations/${id}`);
  return visit;
}

let photoCount = 0;

function takePhoto(name: string) {
  photoCount += 1;
  return { name, mimeType: "image/png", buffer: name.includes("hong") ? Buffer.from(name) : makePng(photoCount, 30) };
}

/** Taps a picker, and returns the function that chooses the photos and waits for the next page. */
async function openPicker(page: Page, form: string) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), page.click(`label[for=${form}-file]`)]);
  return (...names: string[]) => Promise.all([page.waitForEvent("load"), chooser.setFiles(names.map(takePhoto))]);
}

const send = async (page: Page, form: string, ...names: string[]) => (await openPicker(page, form))(...names);

const waitForChecks = (page: Page) => page.locator("main:not(:has([data-pending]))").waitFor();

const listPages = (page: Page) => page.locator("#minutes .file-what > :is(a, .as-typed)").allTextContents();

it("takes three papers photo by photo and a press of Submit, with no wait and no reload", async () => {
  await using visit = await openDraft("A Chụp");
  const { page } = visit;
  let loads = 0;
  page.on("load", () => (loads += 1));
  for (const slot of ["achievement-report", "submission-letter", "minutes"])
    for (const number of [1, 2, 3]) await send(page, slot, `${slot}-${number}.png`);
  expect([loads, await page.locator("meta[http-equiv=refresh]").count()]).toEqual([9, 0]);
  expect(await findPageProblems(page)).toEqual([]);

  await page.getByRole("button", { name: "Xem lại và nộp" }).click();
  await page.getByRole("button", { name: "Nộp hồ sơ" }).click();
  await page.getByText("hệ thống sẽ tự nộp").waitFor();
});

it("shows the end of a check without a reload, and leaves the picker where it was", async () => {
  await using visit = await openDraft("A Chờ");
  const { page } = visit;
  await send(page, "minutes", "1.png");
  const picker = page.locator("label[for=minutes-file]");
  await picker.scrollIntoViewIfNeeded();
  const before = await picker.boundingBox();
  await page.evaluate("window.isSamePage = true");

  await finishScans();
  await waitForChecks(page);
  expect(await page.evaluate("window.isSamePage")).toBe(true);
  expect(Math.abs((await picker.boundingBox())!.y - before!.y)).toBeLessThan(2);

  await send(page, "minutes", "2.png");
  expect(await listPages(page)).toEqual(["1.png", "2.png"]);
});

it("says that a check has ended, and keeps what she typed meanwhile", async () => {
  await using visit = await openDraft("A Gõ");
  const { page } = visit;
  await send(page, "minutes", "1.png");
  const merit = page.locator("[name=merit]");
  await merit.fill("Đã có thành tích");

  await finishScans();
  await page.locator("#minutes").getByRole("link", { name: "Xem kết quả kiểm tra" }).waitFor();
  expect(await page.locator("#minutes header").textContent()).toContain("Đã có kết quả kiểm tra");
  expect(await merit.inputValue()).toBe("Đã có thành tích");
});

it("keeps a photo that is taken while the one before it is refused, and the place of that one", async () => {
  await using visit = await openDraft("A Hỏng");
  const { page } = visit;
  await send(page, "minutes", "hong.png");
  const choose = await openPicker(page, "minutes");
  await finishScans();
  await (await page.waitForResponse((response) => response.request().resourceType() === "fetch")).finished();
  await choose("2.png");

  await finishScans();
  await waitForChecks(page);
  expect(await page.locator("#minutes .files").textContent()).toMatch(/Trang 1\/2: còn thiếu.*hong\.png.*2\.png/su);
});

it("keeps an unnumbered first scan first, and a moved page in sight", async () => {
  await using visit = await openDraft("A Quét");
  const { page } = visit;
  const names = ["Scan.png", ...Array.from({ length: 9 }, (_, index) => `Scan ${index + 1}.png`)];
  await send(page, "minutes", ...names.toReversed());
  await finishScans();
  await waitForChecks(page);
  expect(await listPages(page)).toEqual(names);

  const ninth = page.locator("#minutes .file", { hasText: "Scan 8.png" });
  await Promise.all([page.waitForEvent("load"), ninth.getByRole("button", { name: "Lên" }).click()]);
  expect((await listPages(page))[7]).toBe("Scan 8.png");
  const [moved, bar] = [await ninth.boundingBox(), await page.locator(".submit-panel").boundingBox()];
  expect([moved!.y > -1, moved!.y + moved!.height <= bar!.y]).toEqual([true, true]);
});
