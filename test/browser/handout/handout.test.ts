// @module-tag long

import { readFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "../support/browser.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";
import { recordedWordsFile, walkHandoutSteps } from "./walk-steps.ts";

let host: SeasonHost;
let browser: Browser;
beforeAll(async () => {
  [host, browser] = await Promise.all([startSeasonHost(), launchBrowser()]);
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

// Pixels vary with Chromium's version, so a change of colour or layout alone goes unnoticed.
it("leads to a submitted dossier, past pages that still have the words of its pictures", async () => {
  const pictures = await walkHandoutSteps(browser, host.url);
  const words = Object.fromEntries(pictures.map(({ step, words }) => [step, words]));
  const recorded: unknown = JSON.parse(readFileSync(recordedWordsFile, "utf8"));
  expect(words, "The pictures are stale: run npm run pictures -- --handout").toEqual(recorded);
});

describe.each([
  { language: "vi", title: "Hướng dẫn nộp hồ sơ, có hình" },
  { language: "en", title: "How to submit a dossier, in pictures" },
])("in $language", ({ language, title }) => {
  async function openHandout() {
    const visit = await openBrowserPage(browser, host.url);
    await visit.page.context().addCookies([{ name: "language", value: language, url: host.url }]);
    await visit.page.goto("/help/handout");
    return visit;
  }

  it("has loaded all eight pictures before anybody scrolls", async () => {
    await using visit = await openHandout();
    const sizes = await visit.page.evaluate(`[...document.images].map((one) => [one.naturalWidth, one.naturalHeight])`);
    expect(sizes).toEqual(Array.from({ length: 8 }, () => [540, 390]));
  });

  it("prints on one side of A4, with only the product's name above its title", async () => {
    await using visit = await openHandout();
    const sheets = renderPages(await visit.page.pdf({ format: "A4" }));
    expect(sheets).toHaveLength(1);
    const lines = sheets[0]!.lines.toSorted((one, two) => one.top - two.top).map(({ text }) => text);
    expect(lines.slice(0, 2)).toEqual(["Suy Tôn", title]);
  });
});
