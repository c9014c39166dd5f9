// @module-tag long

import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { Layout } from "#functions/platform/components/layout.tsx";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import type { Language } from "#schemas/primitives.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { aViewer } from "#test/support/a-request.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { launchBrowser } from "./support/browser.ts";
import { preloadPageChecks } from "./support/find-page-problems.ts";
import { imitateOldBrowser } from "./support/old-browser.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

const { url } = inject("stage");

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

/** Opens an empty page for somebody with a long name and these seats, or for a visitor. */
async function openHeader(page: Page, language: Language, roles: readonly RoleName[]): Promise<void> {
  const { person, seats } = aViewer(...roles);
  const viewer = { person: { ...person, name: "Nguyễn Hoàng Thị Phương Khánh Quỳnh" }, seats };
  const html = renderPage(Layout, { title: "Page" }, { language, ...(roles.length > 0 && { viewer }) });
  await page.route("**/header", (route) => route.fulfill({ contentType: "text/html", body: `<!doctype html>${html}` }));
  await page.goto("/header");
  await page.evaluate("document.fonts.ready");
}

const manySeats = ["desk", "chairman", "council-chair", "reviewer"] as const;

it.each(["vi", "en"] as const)("keeps the header in one row and in the window, in %s", async (language) => {
  await using visit = await openBrowserPage(browser, url);
  const { page } = visit;
  await preloadPageChecks(page);
  for (const roles of [[], ["officer"], ["desk"], ["reviewer", "cluster-voter"], manySeats] as const) {
    await openHeader(page, language, roles);
    for (const width of [320, 360, 1119, 1120, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      const problems = await page.evaluate("[...headerProblems(), ...layoutProblems()]");
      expect.soft(problems, `${roles.join()} at ${width} px`).toEqual([]);
    }
  }
});

it("opens more than six links from the menu on a wide screen, and keeps the search in sight", async () => {
  await using visit = await openBrowserPage(browser, url, { viewport: { width: 1280, height: 800 } });
  const { page } = visit;
  await openHeader(page, "vi", manySeats);
  const reports = page.getByRole("link", { name: "Báo cáo" });
  expect([await reports.isVisible(), await page.getByRole("searchbox").isVisible()]).toEqual([false, true]);
  await page.getByRole("link", { name: "Mục lục", exact: true }).click();
  expect(await reports.isVisible()).toBe(true);
});

it.each([
  { width: 360, shown: 1 },
  { width: 1280, shown: 3 },
])("shows $shown of a unit's actions at $width px, and each other once in the menu", async ({ width, shown }) => {
  const viewport = { width, height: 800 };
  await using visit = await openBrowserPage(browser, url, { as: demoUsers.desk, viewport, javaScriptEnabled: false });
  const { page } = visit;
  await imitateOldBrowser(page);
  await page.goto("/registry/organisations/htx-nam-yang");
  const links = page.locator(".actions").getByRole("link");
  expect(await links.count()).toBe(shown);
  await page.locator(".actions summary").click();
  expect(await links.allTextContents()).toEqual([...new Set(await page.locator(".actions a").allTextContents())]);
  const menu = (await page.locator(".actions .menu > div").boundingBox())!;
  expect([menu.x >= 0, menu.x + menu.width <= width]).toEqual([true, true]);
});
