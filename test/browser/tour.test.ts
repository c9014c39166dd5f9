// @module-tag premerge

import { readFile } from "node:fs/promises";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";
import { forwardPort } from "#test/support/forward-port.ts";
import { launchBrowser } from "./support/browser.ts";
import { chooseFileToCompare } from "./support/choose-file-to-compare.ts";
import { findPageProblems } from "./support/find-page-problems.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

let host: SeasonHost;
let browser: Browser;
beforeAll(async () => {
  [host, browser] = await Promise.all([startSeasonHost(), launchBrowser()]);
  host.extend(createTour(host));
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

/** On a phone, the demonstration's bar keeps its tools behind a link. */
async function openTools(page: Page) {
  const opener = page.locator(".tour-bar [href='#tools']");
  if (await opener.isVisible()) await opener.click();
}

async function press(page: Page, name: string) {
  if ((await page.locator("#tools").getByText(name).count()) > 0) await openTools(page);
  const loaded = page.waitForEvent("domcontentloaded");
  await page.getByRole("button", { name }).click();
  await loaded;
}

const currentStep = (page: Page) => page.locator(".turn .over").textContent();

/** Uploads the paper that the draft's page links, and goes on to the page that submits. Three clicks. */
async function uploadSample(page: Page) {
  const download = page.waitForEvent("download");
  await page.locator(".tour-hint a[download]").click();
  const buffer = await readFile(await (await download).path());
  await page.setInputFiles("#minutes [type=file]", { name: "bien-ban.pdf", mimeType: "application/pdf", buffer });
  await page.locator(".tour-hint a[href$=submit]").click();
}

/** Whether the selected answer of a ballot is on the screen, and not covered. */
const showsChoice = (page: Page) =>
  page.waitForFunction(`{
    const [label] = document.querySelector(".ballot :checked").labels;
    const { x, y, width, height } = label.getBoundingClientRect();
    label.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  }`);

async function expectAnswersAboveBar(page: Page) {
  const lastAnswer = (await page.locator(".choice:has(> [value=reject])").boundingBox())!;
  const bar = (await page.locator(".send").boundingBox())!;
  expect(lastAnswer.y + lastAnswer.height).toBeLessThanOrEqual(bar.y);
}

async function isOnScreen(page: Page, name: string) {
  const box = await page.getByRole("button", { name }).boundingBox();
  return box !== null && box.y >= 0 && box.y + box.height <= (page.viewportSize()?.height ?? 0);
}

const clicks = {
  "en-US": [
    ["Open my dossier", "Submit"],
    ["Read and answer", "Approve"],
    ["Open my ballot", "Review", "Cast"],
    ["Read and appraise", "Approve"],
    ["Open my ballot", "Review", "Cast"],
    ["Read the draft and sign", "Sign the decision"],
    ["Download the decision"],
  ],
  "vi-VN": [
    ["Mở hồ sơ của tôi", "Nộp hồ sơ"],
    ["Đọc và cho ý kiến", "Đồng ý"],
    ["Mở phiếu bầu", "Xem lại phiếu", "Bỏ phiếu"],
    ["Đọc và thẩm định", "Đồng ý"],
    ["Mở phiếu bầu", "Xem lại phiếu", "Bỏ phiếu"],
    ["Xem dự thảo và ký", "Ký quyết định"],
    ["Tải quyết định"],
  ],
};

it.each(Object.entries(clicks))(
  "leads a %s browser from / to a PDF that verifies, in at most 18 clicks",
  async (locale, steps) => {
    await using forwarded = await forwardPort(host.url);
    const home = locale === "en-US" ? forwarded.url : host.url;
    await using visit = await openBrowserPage(browser, home, {
      locale,
      ...(locale === "en-US" && { viewport: { width: 1280, height: 800 } }),
    });
    const { page } = visit;
    const origins = new Set<string>();
    page.on("request", (request) => origins.add(new URL(request.url()).origin));
    const names = steps.flat();
    expect(names.length + 3).toBeLessThanOrEqual(18);
    await page.goto("/");
    const seen: string[] = [];
    for (const name of names.slice(0, -1)) {
      if (locale === "en-US") expect(await isOnScreen(page, name), name).toBe(true);
      await press(page, name);
      if (name === names[0]) await uploadSample(page);
      if (name === steps[2]?.[0]) await showsChoice(page);
      if (name === steps[2]?.[0]) expect((await page.locator(".tour-bar").boundingBox())?.y).toBe(0);
      if (name === "Read and answer") await expectAnswersAboveBar(page);
      if (name === "Open my ballot") expect((await page.locator("h1").boundingBox())?.y).toBeGreaterThan(0);
      seen.push(await page.locator("main").innerText());
    }
    expect(seen.join()).not.toMatch(/\([\dA-F]{5}\)|tham quan [\dA-F]{6}/u);
    expect(seen.at(-2)).toMatch(/Total prize money: 11,920,000 đồng|Tổng tiền thưởng: 11\.920\.000 đồng/);
    const councilBallot = seen[names.length - 6];
    expect(councilBallot).toMatch(/Cluster: 4 of 4 agreed|Cụm: 4\/4 phiếu/);
    expect(seen.at(-2)).toMatch(/11 of 11 agreed|11\/11 đồng ý/);
    const downloadLink = page.getByRole("link", { name: names.at(-1) ?? "" });
    const path = (await downloadLink.getAttribute("href")) ?? "";
    const download = page.waitForEvent("download");
    await downloadLink.click();
    const bytes = await readFile(await (await download).path());
    expect(bytes.subarray(0, 5).toString()).toBe("%PDF-");
    expect([...origins]).toEqual([home]);
    expect(await findPageProblems(page)).toEqual([]);

    await openTools(page);
    await page.getByRole("link", { name: /Watch the state machine|Xem máy trạng thái/ }).click();
    await page.waitForLoadState();
    expect(await page.locator(".waits li").count()).toBe(5);
    expect(await findPageProblems(page)).toEqual([]);

    await page.goto(path.replace("/decision.pdf", ""));
    await chooseFileToCompare(page, bytes);
    await page.locator("form[data-compare] button").click();
    await page
      .getByText(/Đúng là tệp đã ban hành|This is the issued file/)
      .first()
      .waitFor();
  },
);

it("is finished by six presses without script, after two returns and after leaving", async () => {
  await using visit = await openBrowserPage(browser, host.url, {
    locale: "en-US",
    javaScriptEnabled: false,
  });
  const { page } = visit;
  await page.goto("/_local/tour");
  await press(page, "Do this step for me");
  await press(page, "Read and answer");
  const reviewUrl = page.url();

  await using stranger = await openBrowserPage(browser, host.url, { locale: "en-US" });
  await stranger.page.goto("/_local/tour");
  expect(await findPageProblems(stranger.page)).toEqual([]);
  await press(stranger.page, "Open my dossier");
  await stranger.page.goto(reviewUrl);
  expect(await stranger.page.locator("[name=answer]:checked").count()).toBe(0);

  await page.check("[name=answer][value=return]");
  await page.check("[name=fix-minutes]");
  await page.fill("[name=why-minutes]", "Thiếu chữ ký.");
  await page.locator(".send button").click();
  await page.waitForLoadState();
  expect(await page.locator(".inbox h3").textContent()).toBe("Your dossier was returned");
  await press(page, "Do this step for me");
  await press(page, "Read and answer");
  expect(await page.locator(".changes li").textContent()).toMatch(/Thiếu chữ ký.*File replaced/);

  await press(page, "Leave the tour");
  expect(await page.locator(".tour-bar :is(a, button)").allTextContents()).toEqual([
    "Tour",
    "Mailbox",
    "Switch person",
    "Clock",
    "Tiếng Việt",
    "More",
  ]);
  await page.goto("/_local/tour");
  for (const step of [2, 3, 4, 5]) {
    expect(await currentStep(page)).toBe(`Step ${step} of 6`);
    await press(page, "Do this step for me");
  }
  await press(page, "Read the draft and sign");
  await page.check("[name=action][value=return]");
  await page.fill("[name=reason]", "Sai tên đơn vị.");
  await page.locator("form.card button").click();
  await page.waitForLoadState();
  expect(await page.locator("h1").textContent()).toBe("The draft was sent back");
  await press(page, "Do this step for me");
  await press(page, "See it as the cooperative");
  expect(await page.locator(".certificate").textContent()).toContain("HTX vận tải Diên Hồng");
  const awardUrl = page.url();

  await page.goto("/_local/tour");
  await press(page, "Start again");
  expect(await currentStep(page)).toBe("Step 1 of 6");
  expect((await page.goto(awardUrl))?.status()).toBe(200);
});

it("finishes the first step for a visitor whose own upload was refused", async () => {
  await using visit = await openBrowserPage(browser, host.url, { locale: "en-US" });
  const { page } = visit;
  await page.goto("/_local/tour");
  await press(page, "Open my dossier");
  expect(await findPageProblems(page)).toEqual([]);
  const buffer = Buffer.from("%PDF-1.7 cut short");
  await page.setInputFiles("#minutes [type=file]", { name: "mine.pdf", mimeType: "application/pdf", buffer });
  await page.locator("#minutes .notice.problem").waitFor();
  await press(page, "Do this step for me");
  expect(await currentStep(page)).toBe("Step 2 of 6");
});

it("shows the next role and its button on a phone's first screen", async () => {
  await using visit = await openBrowserPage(browser, host.url, { locale: "en-US" });
  const { page } = visit;
  await page.goto("/_local/tour");
  await press(page, "Do this step for me");
  await page.waitForLoadState();
  expect(await isOnScreen(page, "Read and answer")).toBe(true);
  expect(await findPageProblems(page)).toEqual([]);
});

it("leads back to the tour from its stalled example", async () => {
  await using visit = await openBrowserPage(browser, host.url, { locale: "en-US" });
  const { page } = visit;
  await page.goto("/_local/tour");
  await press(page, "Trace a stalled dossier");
  expect(await findPageProblems(page)).toEqual([]);
  await page.getByRole("link", { name: "Back to the tour" }).click();
  expect(await currentStep(page)).toBe("Step 1 of 6");
});

it("leads from the list of people to the form that opens a council vote", async () => {
  await using visit = await openBrowserPage(browser, host.url, { locale: "en-US" });
  const { page } = visit;
  await page.goto("/_local/sign-in");
  await press(page, "Open a council vote as the desk");
  expect(page.url()).toBe(`${host.url}/sessions/new?season=bang-khen-2022&body=council`);
  expect(await page.locator(".tour-bar a[href='/_local/mail']").count()).toBe(1);
});

it.each(["", "/mail", "/sign-in", "/executions"])(
  "shows /_local%s in the browser's language until the switch is used",
  async (path) => {
    await using visit = await openBrowserPage(browser, host.url, { locale: "en-US" });
    const { page } = visit;
    await page.goto(`/_local${path}`);
    expect(await page.locator("h1").textContent()).toMatch(/^[ -~]+$/);
    if (path === "/executions") expect(await findPageProblems(page)).toEqual([]);
    await press(page, "Tiếng Việt");
    expect(await page.locator("h1").textContent()).not.toMatch(/^[ -~]+$/);
  },
);
