import { readFile } from "node:fs/promises";
import type { Browser, Page } from "playwright-core";
import { expect } from "vitest";
import { forwardPort } from "#test/support/forward-port.ts";
import { chooseFileToCompare } from "./choose-file-to-compare.ts";
import { findPageProblems } from "./find-page-problems.ts";
import { openBrowserPage } from "./open-browser-page.ts";

/** On a phone, the demonstration's bar keeps its tools behind a link. */
async function openTools(page: Page) {
  const opener = page.locator(".tour-bar [href='#tools']");
  if (await opener.isVisible()) await opener.click();
}

export async function press(page: Page, name: string) {
  if ((await page.locator("#tools").getByText(name).count()) > 0) await openTools(page);
  const loaded = page.waitForEvent("domcontentloaded");
  await page.getByRole("button", { name }).click();
  await loaded;
}

/** Uploads the paper that the draft's page links, and goes on to the page that submits. Three clicks. */
async function uploadSample(page: Page) {
  const download = page.waitForEvent("download");
  await page.locator(".tour-hint a[download]").click();
  const buffer = await readFile(await (await download).path());
  await page.setInputFiles("#minutes [type=file]", { name: "bien-ban.pdf", mimeType: "application/pdf", buffer });
  await page.locator(".tour-hint a[href$=submit]").click();
}

/** Whether the selected answer of a ballot is on the screen, and not covered. */
export const showsChoice = (page: Page) =>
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

export async function isOnScreen(page: Page, name: string) {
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

/** Follows the whole tour: in English in a wide window through a forwarded port, or in Vietnamese on a phone. */
export async function followTour(browser: Browser, hostUrl: string, locale: keyof typeof clicks): Promise<void> {
  const steps = clicks[locale];
  await using forwarded = await forwardPort(hostUrl);
  const home = locale === "en-US" ? forwarded.url : hostUrl;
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
}
