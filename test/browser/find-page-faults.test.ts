// @module-tag full

import { expect, it } from "vitest";
import { launchBrowser } from "./browser.ts";
import { findPageFaults, preloadPageChecks } from "./find-page-faults.ts";

const style = `
  button { height: 44px }
  .low { height: 42px }
  @media (prefers-color-scheme: dark) { .pale { color: #eee } }
  @media (max-width: 60rem) { .wide { display: none } }`;

it.each([
  { checks: "loaded on demand", isPreloaded: false },
  { checks: "preloaded", isPreloaded: true },
])("finds each kind of fault after a page of the same layout has passed, $checks", async ({ isPreloaded }) => {
  await using browser = await launchBrowser();
  const page = await browser.newPage();
  if (isPreloaded) await preloadPageChecks(page);
  const checkedMarkup = new Set<string>();
  const faultsOf = async (content: string) => {
    const html = `<!doctype html><html lang="en"><title>Page</title><style>${style}</style><main><h1>Page</h1>${content}</main>`;
    await page.goto(`data:text/html,${encodeURIComponent(html)}`);
    return (await findPageFaults(page, checkedMarkup)).join("\n");
  };

  expect(await faultsOf("<p>Text</p><button>Send</button>")).toBe("");
  expect(await faultsOf("<button></button>")).toContain("360 px, light: button-name");
  expect(await faultsOf('<button class="low">Send</button>')).toMatch(/is 4[12] px high/u);
  expect(await faultsOf('<p class="pale">Text</p>')).toContain("360 px, dark: color-contrast");
  expect(await faultsOf('<button class="wide"></button>')).toContain("1280 px, light: button-name");
});
