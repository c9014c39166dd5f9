// @module-tag full

import { expect, it } from "vitest";
import { launchBrowser } from "./browser.ts";
import { findPageProblems, preloadPageChecks } from "./find-page-problems.ts";

const style = `
  button { height: 44px }
  .low { height: 42px }
  @media (prefers-color-scheme: dark) { .pale { color: #eee } }
  @media (max-width: 60rem) { .wide { display: none } }`;

it.each([
  { checks: "loaded on demand", isPreloaded: false },
  { checks: "preloaded", isPreloaded: true },
])("finds each kind of problem after a page of the same layout has passed, $checks", async ({ isPreloaded }) => {
  await using browser = await launchBrowser();
  const page = await browser.newPage();
  if (isPreloaded) await preloadPageChecks(page);
  const checkedMarkup = new Set<string>();
  const problemsOf = async (content: string) => {
    const html = `<!doctype html><html lang="en"><title>Page</title><style>${style}</style><main><h1>Page</h1>${content}</main>`;
    await page.goto(`data:text/html,${encodeURIComponent(html)}`);
    return (await findPageProblems(page, checkedMarkup)).join("\n");
  };

  expect(await problemsOf("<p>Text</p><button>Send</button>")).toBe("");
  expect(await problemsOf("<button></button>")).toContain("360 px, light: button-name");
  expect(await problemsOf('<button class="low">Send</button>')).toMatch(/is 4[12] px high/u);
  expect(await problemsOf('<p class="pale">Text</p>')).toContain("360 px, dark: color-contrast");
  expect(await problemsOf('<button class="wide"></button>')).toContain("1280 px, light: button-name");
});
