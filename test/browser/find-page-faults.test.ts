// @module-tag full
import { expect, it } from "vitest";
import { launchBrowser } from "./browser.ts";
import { findPageFaults } from "./find-page-faults.ts";

const style = `
  button { height: 44px }
  .low { height: 42px }
  @media (prefers-color-scheme: dark) { .pale { color: #eee } }
  @media (max-width: 60rem) { .wide { display: none } }`;

it("finds each kind of fault after a page of the same layout has passed", async () => {
  await using browser = await launchBrowser();
  const page = await browser.newPage();
  const checkedMarkup = new Set<string>();
  const faultsOf = async (content: string) => {
    await page.setContent(
      `<!doctype html><html lang="en"><title>Page</title><style>${style}</style><main><h1>Page</h1>${content}</main>`,
    );
    return (await findPageFaults(page, checkedMarkup)).join("\n");
  };

  expect(await faultsOf("<p>Text</p><button>Send</button>")).toBe("");
  expect(await faultsOf("<button></button>")).toContain("360 px, light: button-name");
  expect(await faultsOf('<button class="low">Send</button>')).toMatch(/is 4[12] px high/u);
  expect(await faultsOf('<p class="pale">Text</p>')).toContain("360 px, dark: color-contrast");
  expect(await faultsOf('<button class="wide"></button>')).toContain("1280 px, light: button-name");
});
