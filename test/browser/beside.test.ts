// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { launchBrowser } from "./support/browser.ts";
import { findFramedProblems, findPageProblems } from "./support/find-page-problems.ts";
import { openLongBallot } from "./support/long-ballot.ts";
import { openBrowserPage, phoneViewport } from "./support/open-browser-page.ts";
import { watchPage } from "./support/watch-page.ts";

const { url, links } = inject("stage");
const wide = { width: 1280, height: 800 };

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

const wordFold = (page: Pick<Page, "locator">) =>
  page.locator("details.fold:has(> summary .facts:text-is('Word'))").first();

it.each([true, false])("shows a Word report beside a half-written answer (script: %s)", async (javaScriptEnabled) => {
  await using visit = await openBrowserPage(browser, url, { viewport: wide, javaScriptEnabled });
  const { page } = visit;
  const { consoleErrors, requestedUrls } = watchPage(page);
  await page.goto(links.review);
  expect(await page.locator("input:checked").count()).toBe(0);
  await page.locator("input[value=reject]").check();
  await page.locator("#reason").fill("Số liệu chưa khớp");

  const fold = wordFold(page);
  if (!javaScriptEnabled) {
    await fold.locator("summary").click();
    await fold.locator(".viewer a").click();
  }
  const text = await fold.frameLocator("iframe").locator("main .as-typed").innerText();

  expect(text).toMatch(/báo cáo thành tích/i);
  expect(await page.locator("#reason").inputValue()).toBe("Số liệu chưa khớp");
  expect(await page.locator(".send button").innerText()).toBe("Không đồng ý với đề nghị");
  const frame = await fold.locator("iframe").boundingBox();
  const answer = await page.locator(".answer-side").boundingBox();
  expect(answer?.x).toBeGreaterThan((frame?.x ?? 0) + (frame?.width ?? wide.width));
  expect(requestedUrls.filter((requested) => requested.includes("/files/"))).toHaveLength(1);
  expect(consoleErrors).toEqual([]);
});

it("loads no paper of a review on a phone until it is unfolded", async () => {
  await using visit = await openBrowserPage(browser, url);
  const { page } = visit;
  const { requestedUrls } = watchPage(page);
  await page.goto(links.review);
  expect(await wordFold(page).getAttribute("open")).toBeNull();
  expect(requestedUrls.filter((requested) => requested.includes("/files/"))).toEqual([]);
});

it("shows the signer the draft's text on a wide screen, and on a phone when asked, without script", async () => {
  await using visit = await openBrowserPage(browser, url, { viewport: wide, javaScriptEnabled: false });
  const { page } = visit;
  const link = page.getByRole("link", { name: "Đọc toàn văn dự thảo" });
  const readVisible = async () => ({ text: await page.locator(".paper").isVisible(), link: await link.isVisible() });
  await page.goto(links.sign);
  expect(await readVisible()).toEqual({ text: true, link: false });

  await page.setViewportSize(phoneViewport);
  expect(await readVisible()).toEqual({ text: false, link: true });

  await link.click();
  expect(await readVisible()).toEqual({ text: true, link: false });
});

it.each([phoneViewport, wide])(
  "has a short ballot's first answer on the first screen, at $width px",
  async (viewport) => {
    await using visit = await openBrowserPage(browser, url, { viewport, javaScriptEnabled: false });
    const { page } = visit;
    await page.goto(links.ballot);
    expect(await page.locator("form.ballot section").count()).toBe(2);
    const answer = page.locator(".choice").first();
    const box = (await answer.boundingBox())!;
    // Unlike a locator's click, the mouse does not scroll.
    await page.mouse.click(box.x + box.width / 2, box.y + box.height - 8);
    expect(await answer.locator("input").isChecked()).toBe(true);
  },
);

it.each([phoneViewport, wide])(
  "opens a return's reason below the answers, which stay, at $width px",
  async (viewport) => {
    await using visit = await openBrowserPage(browser, url, { viewport, javaScriptEnabled: false });
    const { page } = visit;
    await page.goto(links.ballot);
    const nominee = page.locator("form.ballot section").first();
    const measureAnswers = async () => {
      const card = (await nominee.boundingBox())!;
      const boxes = await Promise.all((await nominee.locator(".choice").all()).map((one) => one.boundingBox()));
      return boxes.map((box) => [box!.x - card.x, box!.y - card.y].map(Math.round));
    };
    const before = await measureAnswers();
    expect(await nominee.locator("textarea").isVisible()).toBe(false);

    await nominee.locator("[value=return]").check();
    expect(await nominee.locator("textarea").isVisible()).toBe(true);
    expect(await measureAnswers()).toEqual(before);
  },
);

it("unfolds a dossier under a short ballot's answers, with its papers", async () => {
  await using visit = await openBrowserPage(browser, url, { viewport: wide });
  const { page } = visit;
  await page.goto(links.ballot);
  expect(await page.locator("iframe").count()).toBe(0);
  const nominee = page.getByRole("region", { name: "Liên minh HTX tỉnh Đắk Lắk" });
  await nominee.locator("summary").click();
  const fold = wordFold(nominee.frameLocator("iframe"));
  await fold.locator("summary").click();
  expect(await fold.frameLocator("iframe").locator("main .as-typed").innerText()).toMatch(/báo cáo thành tích/i);
});

it("shows a nominee's dossier beside a long ballot without script, and keeps the choices", async () => {
  await using visit = await openBrowserPage(browser, url, {
    viewport: wide,
    javaScriptEnabled: false,
  });
  const { page } = visit;
  await openLongBallot(page, links.ballot);
  await page.locator("input[value=disagree]").first().check();
  const nominee = page.locator("form.ballot section").last();
  const name = (await nominee.locator("h2").innerText()).replace(/^\d+\. /, "");
  await nominee.locator("a[target=dossier]").click();
  await page.frameLocator("iframe[name=dossier]").getByRole("heading", { name }).waitFor();
  expect(await page.locator("input:checked").getAttribute("value")).toBe("disagree");
});

it.each([
  { link: "ballot", scope: (page: Page) => page.frameLocator("iframe[name=dossier]") },
  { link: "review", scope: (page: Page) => page },
] as const)("keeps the $link accessible with its documents in frames", async ({ link, scope }) => {
  await using visit = await openBrowserPage(browser, url, { viewport: wide });
  const { page } = visit;
  await (link === "ballot" ? openLongBallot(page, links.ballot) : page.goto(links[link]));
  if (link === "ballot") {
    // The other nominee typed its report.
    const nominee = page.getByRole("region", { name: "Liên minh HTX tỉnh Đắk Lắk" });
    await nominee.locator("a[target=dossier]").click();
    await scope(page).getByRole("heading", { name: "Liên minh HTX tỉnh Đắk Lắk" }).waitFor();
  }
  const fold = wordFold(scope(page));
  if (link === "ballot") await fold.locator("summary").click();
  await fold.frameLocator("iframe").locator("main .as-typed").waitFor();
  await Promise.all(page.frames().map((frame) => frame.waitForLoadState()));
  expect(await findFramedProblems(page)).toEqual([]);
});

it.each([
  { link: "ballot", field: "input[value=disagree]" },
  { link: "review", field: "#reason" },
] as const)("keeps the $link beside the documents after a draft is restored", async ({ link, field }) => {
  await using visit = await openBrowserPage(browser, url, {
    viewport: { width: 1366, height: 768 },
  });
  const { page } = visit;
  await (link === "ballot" ? openLongBallot(page, links.ballot) : page.goto(links[link]));
  const columns = async () =>
    Promise.all((await page.locator(".beside > *").all()).map(async (cell) => (await cell.boundingBox())?.x));
  const before = await columns();
  if (link === "ballot") await page.locator(field).first().check();
  else {
    await page.locator("input[value=reject]").check();
    await page.locator(field).fill("Số liệu chưa khớp");
  }
  await page.reload();
  await page.getByRole("button", { name: "Bỏ phần ghi dở" }).waitFor();
  expect(await columns()).toEqual(before);
  expect(await findPageProblems(page)).toEqual([]);
});

it("unfolds a nominee's dossier inside the ballot on a phone, and opens its report with a second tap", async () => {
  await using visit = await openBrowserPage(browser, url);
  const { page } = visit;
  await page.goto(links.ballot);
  // The other nominee typed its report.
  const nominee = page.getByRole("region", { name: "Liên minh HTX tỉnh Đắk Lắk" });
  await nominee.locator("summary").click();
  const fold = wordFold(nominee.frameLocator("iframe"));
  const opened = page.context().waitForEvent("page");
  await fold.locator(".viewer a[target=_blank]").click();
  expect(await fold.locator("iframe").count()).toBe(0);
  expect(await (await opened).locator("main .as-typed").innerText()).toMatch(/báo cáo thành tích/i);
});

it("shows a paper on a phone's screen as soon as the dossier is unfolded", async () => {
  await using visit = await openBrowserPage(browser, url);
  const { page } = visit;
  await page.goto(links.ballot);
  const nominee = page.locator("form.ballot section").first();
  await nominee.locator("summary").click();

  // This nominee typed a long report, which must not hide its files.
  const minutes = nominee.frameLocator("iframe").locator(".papers summary", { hasText: "Biên bản" });
  const isAboveBar = async () => {
    const [paper, bar] = [(await minutes.boundingBox())!, (await page.locator(".tally").boundingBox())!];
    return paper.y > 0 && paper.y + paper.height < bar.y;
  };
  await expect.poll(isAboveBar, { timeout: 30_000 }).toBe(true);
});

it("lets only the framed replies be framed, and only by this site", async () => {
  await using visit = await openBrowserPage(browser, url);
  const { page } = visit;
  await page.goto(links.ballot);
  const framed = (await page.locator(".viewer").first().getAttribute("data-src")) ?? "";
  const ancestorsOf = async (path: string) => {
    const policy = (await page.request.get(path)).headers()["content-security-policy"] ?? "";
    return /frame-ancestors ([^;]*)/.exec(policy)?.[1];
  };
  expect(await ancestorsOf(framed)).toBe("'self'");
  for (const path of [framed.replace("?framed", ""), `${links.ballot}?framed`, `${links.review}?framed`])
    expect(await ancestorsOf(path)).toBe("'none'");
});
