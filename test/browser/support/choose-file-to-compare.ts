import type { Page } from "playwright-core";

/** Chooses a file on a public check. A decision's page has the form in a fold, which this opens first. */
export async function chooseFileToCompare(page: Page, buffer: Buffer): Promise<void> {
  await page.waitForLoadState();
  const closedFold = page.locator("details:not([open]):has(#file) > summary");
  if (await closedFold.isVisible()) await closedFold.click();
  await page.setInputFiles("#file", { name: "quyết định.pdf", mimeType: "application/pdf", buffer });
}
