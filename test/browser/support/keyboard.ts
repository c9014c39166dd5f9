import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

const maxTabPresses = 150;

/** Presses Tab until the element has focus. */
export const tabTo = async (page: Page, target: Locator): Promise<void> => {
  const focused = target.and(page.locator(":focus"));
  for (let step = 0; step < maxTabPresses; step += 1) {
    if ((await focused.count()) > 0) return;
    await page.keyboard.press("Tab");
  }
  expect.fail(`${String(target)} cannot be reached by the keyboard`);
};

/** Tabs to a link or button, presses Enter and waits for the next page to load. */
export const press = async (page: Page, target: Locator): Promise<void> => {
  await tabTo(page, target);
  await Promise.all([page.waitForEvent("load"), page.keyboard.press("Enter")]);
};

/** Tabs to a field and replaces its text. */
export const type = async (page: Page, target: Locator, text: string): Promise<void> => {
  await tabTo(page, target);
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.insertText(text);
};
