import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Page } from "playwright-core";
import * as z from "zod";
import { phoneViewport } from "./open-browser-page.ts";

const read = (path: string) => readFileSync(path, "utf8");
const axe = read(createRequire(import.meta.url).resolve("axe-core/axe.min.js"));
const checksScript = read(join(import.meta.dirname, "page-checks.js"));
const Strings = z.array(z.string());

/**
 * For a tab that checks many pages. Chromium then receives and compiles axe once, and runs it in
 * every document that the tab loads.
 */
export async function preloadPageChecks(page: Page): Promise<void> {
  await page.addInitScript(axe + checksScript);
}

/**
 * Returns the accessibility, layout and `<head>` problems of an open page.
 *
 * Every page gets the layout check at three widths, the style check at two, and all of axe on a phone. What changes in dark
 * mode and in a wide window follows from the stylesheet and the kinds of elements. Those two runs
 * of axe are therefore left out if every kind is in `checkedMarkup`, to which a page without problems adds
 * its own.
 */
export async function findPageProblems(page: Page, checkedMarkup = new Set<string>()): Promise<readonly string[]> {
  await loadChecks(page, "axeProblems", axe + checksScript);
  const call = async (expression: string) => Strings.parse(await page.evaluate(expression));
  const problems = await call("headProblems()");
  const checkLayout = async (width: number, checks = "[...layoutProblems(), ...styleProblems()]") => {
    await page.setViewportSize({ width, height: 800 });
    await page.emulateMedia({ colorScheme: "light", reducedMotion: "reduce" });
    problems.push(...(await call(checks)).map((problem) => `${width} px: ${problem}`));
  };
  const runAxe = async (colorScheme: "light" | "dark") => {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    const found = await call(colorScheme === "dark" ? "axeProblems({ runOnly: ['color-contrast'] })" : "axeProblems()");
    const width = page.viewportSize()?.width ?? 0;
    problems.push(...found.map((problem) => `${width} px, ${colorScheme}: ${problem}`));
  };
  const markup = await call("markupKinds()");
  const hasNewMarkup = markup.some((kind) => !checkedMarkup.has(kind));

  await checkLayout(320, "layoutProblems()");
  await checkLayout(360);
  await runAxe("light");
  // Colours do not depend on width, so dark mode is checked at one width.
  if (hasNewMarkup) await runAxe("dark");
  await checkLayout(1280);
  if (hasNewMarkup) await runAxe("light");

  if (problems.length === 0) for (const kind of markup) checkedMarkup.add(kind);
  return problems;
}

/** Returns only the problems of the layout, on a phone and in a wide window. */
export async function findLayoutProblems(page: Page): Promise<readonly string[]> {
  await loadChecks(page, "layoutProblems", checksScript);
  const problems: string[] = [];
  for (const width of [1280, 360]) {
    await page.setViewportSize({ width, height: 800 });
    const found = Strings.parse(await page.evaluate("[...layoutProblems(), ...squeezedTextProblems()]"));
    problems.push(...found.map((problem) => `${width} px: ${problem}`));
  }
  return problems;
}

/** Returns the problems of a page on a phone whose text is set to 200%. */
export async function findLargeTextProblems(page: Page): Promise<readonly string[]> {
  await loadChecks(page, "largeTextProblems", checksScript);
  await page.setViewportSize(phoneViewport);
  return Strings.parse(await page.evaluate("largeTextProblems()"));
}

/**
 * Runs axe on a page together with the documents in its frames, which the caller has waited for.
 * A screen reader presents them as one page, so their landmarks must differ too.
 */
export async function findFramedProblems(page: Page): Promise<readonly string[]> {
  for (const frame of page.frames()) await frame.evaluate(axe + checksScript);
  // With a ping, axe would skip a frame that takes over half a second to answer.
  return Strings.parse(await page.evaluate("axeProblems({ iframes: true, pingWaitTime: 0 })"));
}

async function loadChecks(page: Page, globalName: string, script: string): Promise<void> {
  // A click returns when the next page begins to arrive, so its heading, styles and script may still be missing.
  await page.waitForLoadState();

  const isLoaded = await page.evaluate<boolean>(`'${globalName}' in globalThis`);
  // The content security policy does not apply to scripts evaluated through the debugger.
  if (!isLoaded) await page.evaluate(script);
}
