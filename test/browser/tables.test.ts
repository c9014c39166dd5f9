// @module-tag long

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { CellErrorTable } from "#functions/platform/components/documents/spreadsheet.tsx";
import { LocatedTable } from "#functions/work/located/located.page.tsx";
import { aDraft } from "#test/support/a-nomination.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { launchBrowser } from "./support/browser.ts";
import { stylesheet } from "./support/stylesheet.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

async function openMarkup(html: string, width: number) {
  const page = await browser.newPage({ viewport: { width, height: 800 } });
  await page.setContent(`<!doctype html><style>${stylesheet}</style><main class="board">${html}</main>`);
  return page;
}

it("keeps two figures too far apart on a phone to read as one number", async () => {
  const columns = ["a", "b", "c"].map((key) => ({ key, title: key, numeric: true }));
  const rows = [{ a: "Bằng khen của Ban Chấp hành Liên minh Hợp tác xã Việt Nam", b: 659, c: 793 }];
  const page = await openMarkup(renderPage(DataTable, { kind: "figures", caption: "Cộng", columns, rows }), 360);
  const gap = await page.evaluate("parseFloat(getComputedStyle(document.querySelector('td + td')).paddingLeft)");
  expect(gap).toBeGreaterThanOrEqual(16);
});

it("puts the note on a deadline below its date on a phone", async () => {
  const dossiers = [{ nomination: aDraft(), seasonCloses: "2022-10-17", holders: [] }];
  const page = await openMarkup(renderPage(LocatedTable, { caption: "Hồ sơ", dossiers }), 360);
  expect(await page.evaluate("document.querySelector('td + td').innerText")).toContain("17/10/2022\n");
});

it("keeps the advice on a wrong cell in sight when the cell holds one long word", async () => {
  const invalidCells = [{ cell: "C4", found: "a".repeat(200), right: "Điền tên" }];
  const page = await openMarkup(renderPage(CellErrorTable, { invalidCells }), 1280);
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(1280);
});
