import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Page } from "playwright-core";
import * as z from "zod";

const read = (path: string) => readFileSync(path, "utf8");
const axe = read(createRequire(import.meta.url).resolve("axe-core/axe.min.js"));
const checksScript = read(join(import.meta.dirname, "page-checks.js"));
const Faults = z.array(z.string());

/** Colours do not depend on width, so dark mode is checked at one width and for contrast only. */
const viewports = [
  { width: 320, rules: {} },
  { width: 360, rules: { light: "", dark: "'color-contrast'" } },
  { width: 1280, rules: { light: "" } },
] as const;
const schemes = ["light", "dark"] as const;

/**
 * Returns the accessibility, layout and `<head>` faults of an open page, at each width and colour
 * scheme.
 */
export const findPageFaults = async (page: Page): Promise<readonly string[]> => {
  // The content security policy does not apply to scripts evaluated through the debugger.
  await page.evaluate(axe + checksScript);
  const found = async (by: string, given = "") =>
    Faults.parse(await page.evaluate(`${by}(${given})`));
  const faults = await found("headFaults");
  for (const { width, rules } of viewports) {
    const of: Partial<Record<(typeof schemes)[number], string>> = rules;
    await page.setViewportSize({ width, height: 800 });
    faults.push(...(await found("layoutFaults")).map((fault) => `${width} px: ${fault}`));
    for (const colorScheme of schemes) {
      if (of[colorScheme] === undefined) continue;
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      const seen = await found("axeFaults", of[colorScheme]);
      faults.push(...seen.map((fault) => `${width} px, ${colorScheme}: ${fault}`));
    }
  }
  return faults;
};
