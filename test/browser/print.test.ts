// @module-tag long

import { PDFDocument } from "pdf-lib";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { launchBrowser } from "./support/browser.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";

const { url, links, nominations, sessions, decision } = inject("stage");

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

it.each([
  { name: "review", path: links.review },
  { name: "nomination", path: `/nominations/${nominations.inStage}`, as: demoUsers.desk },
  { name: "result", path: `/sessions/${sessions.announced}`, as: demoUsers.desk },
])("prints what is folded on the $name page, and no frame", async ({ path, as }) => {
  await using visit = await openBrowserPage(browser, url, { as });
  const { page } = visit;
  await page.goto(path);
  await page.emulateMedia({ media: "print" });
  const isVisible = (selector: string) =>
    page.evaluate<boolean[]>(`[...document.querySelectorAll("${selector}")].map((one) => one.checkVisibility())`);
  expect(new Set(await isVisible("details:not([open]) :is(table, dl, ol, ul)"))).toEqual(new Set([true]));
  expect(await isVisible("iframe, input[type=file]")).not.toContain(true);
});

it.each([
  { name: "a verified decision", path: decision },
  { name: "the season's picture", path: "/desk/season", as: demoUsers.desk },
])("prints $name on one sheet", async ({ path, as }) => {
  await using visit = await openBrowserPage(browser, url, { as });
  await visit.page.goto(path);
  const printed = await PDFDocument.load(await visit.page.pdf({ format: "A4" }));
  expect(printed.getPageCount()).toBe(1);
});

/** An A4 sheet without the stylesheet's margins, in CSS pixels. */
const printArea = { width: 643, height: 1009 };

/** Prints the review with the end of its first sheet `belowPx` under the top of an element. */
async function printBrokenAt(selector: string, belowPx: number): Promise<string[]> {
  await using visit = await openBrowserPage(browser, url, { viewport: printArea });
  const { page } = visit;
  await page.goto(links.review);
  await page.emulateMedia({ media: "print" });
  await page.evaluate(`{
    const element = document.querySelector("${selector}");
    const main = document.querySelector("main");
    for (const fold of document.querySelectorAll(".fold")) if (!fold.contains(element)) fold.remove();
    main.style.paddingTop = "0";
    main.style.paddingTop = ${printArea.height - belowPx} - element.getBoundingClientRect().top + "px";
  }`);
  return renderPages(await page.pdf({ format: "A4" }), 10).map(({ lines }) => lines.map(({ text }) => text).join(" "));
}

it("prints the total of a score table once, after its last row", async () => {
  const sheets = await printBrokenAt("table:has(tfoot)", 200);
  expect(sheets.map((text) => text.includes("Tiêu chí")).slice(0, 2)).toEqual([true, true]);
  expect(sheets.map((text) => text.includes("Cộng")).slice(0, 2)).toEqual([false, true]);
});

it("keeps a score on the sheet of its label", async () => {
  const sheets = await printBrokenAt(".scores", 28);
  expect(sheets.find((text) => text.includes("Tự chấm"))).toContain("/100");
});
