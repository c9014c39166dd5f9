import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Page } from "playwright-core";
import * as z from "zod";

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
 * Returns the accessibility, layout and `<head>` faults of an open page.
 *
 * Every page gets the layout check at three widths, and all of axe on a phone. What changes in dark
 * mode and in a wide window follows from the stylesheet and the kinds of elements. Those two runs
 * of axe are therefore left out if every kind is in `checkedMarkup`, to which a faultless page adds
 * its own.
 */
export async function findPageFaults(page: Page, checkedMarkup = new Set<string>()): Promise<readonly string[]> {
  const isLoaded = await page.evaluate<boolean>("'axeFaults' in globalThis");
  // The content security policy does not apply to scripts evaluated through the debugger.
  if (!isLoaded) await page.evaluate(axe + checksScript);
  const call = async (expression: string) => Strings.parse(await page.evaluate(expression));
  const faults = await call("headFaults()");
  const checkLayout = async (width: number) => {
    await page.setViewportSize({ width, height: 800 });
    faults.push(...(await call("layoutFaults()")).map((fault) => `${width} px: ${fault}`));
  };
  const runAxe = async (colorScheme: "light" | "dark") => {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    const found = await call(colorScheme === "dark" ? "axeFaults({ runOnly: ['color-contrast'] })" : "axeFaults()");
    const width = page.viewportSize()?.width ?? 0;
    faults.push(...found.map((fault) => `${width} px, ${colorScheme}: ${fault}`));
  };
  const markup = await call("markupKinds()");
  const hasNewMarkup = markup.some((kind) => !checkedMarkup.has(kind));

  await checkLayout(320);
  await checkLayout(360);
  await runAxe("light");
  // Colours do not depend on width, so dark mode is checked at one width.
  if (hasNewMarkup) await runAxe("dark");
  await checkLayout(1280);
  if (hasNewMarkup) await runAxe("light");

  if (faults.length === 0) for (const kind of markup) checkedMarkup.add(kind);
  return faults;
}

/** Returns only the faults of the layout, on a phone and in a wide window. */
export async function findLayoutFaults(page: Page): Promise<readonly string[]> {
  await page.evaluate(checksScript);
  const faults: string[] = [];
  for (const width of [1280, 360]) {
    await page.setViewportSize({ width, height: 800 });
    const found = Strings.parse(await page.evaluate("[...layoutFaults(), ...squeezedTextFaults()]"));
    faults.push(...found.map((fault) => `${width} px: ${fault}`));
  }
  return faults;
}

/**
 * Runs axe on a page together with the documents in its frames, which the caller has waited for.
 * A screen reader presents them as one page, so their landmarks must differ too.
 */
export async function findFramedFaults(page: Page): Promise<readonly string[]> {
  for (const frame of page.frames()) await frame.evaluate(axe + checksScript);
  // With a ping, axe would skip a frame that takes over half a second to answer.
  return Strings.parse(await page.evaluate("axeFaults({ iframes: true, pingWaitTime: 0 })"));
}
