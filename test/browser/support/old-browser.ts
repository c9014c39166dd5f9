import type { Page } from "playwright-core";

/** What the stylesheet may use, although Chrome 88 or Safari 14.1 lacks it. */
const newerCss = new RegExp(
  [
    String.raw`(?<=:)(?:has\(|focus-visible|details-content|file-selector-button)`,
    String.raw`(?<=\d)(?:cq[a-z]+|[dls]v[hw])\b`,
    String.raw`(?<=@)(?:container|layer)`,
    String.raw`(?<=[{;])(?:accent-color|aspect-ratio|contain|container-type|text-wrap):`,
    String.raw`\b(?:anywhere|color-mix|subgrid)\b`,
  ].join("|"),
  "gu",
);

const removeNewerFunctions = `{
  delete Array.prototype.at;
  delete Array.prototype.findLast;
  delete Array.prototype.toSorted;
  delete Object.hasOwn;
  delete globalThis.structuredClone;
  delete HTMLFormElement.prototype.requestSubmit;
  delete SubmitEvent.prototype.submitter;
  delete Navigator.prototype.pdfViewerEnabled;
  const decode = createImageBitmap;
  globalThis.createImageBitmap = (source, options) =>
    options?.imageOrientation === "from-image" ? Promise.reject(new TypeError("unknown value")) : decode(source, options);
}`;

/**
 * Takes from Chromium what the oldest supported browsers lack. Newer CSS is misspelt, so that Chromium
 * drops the same declarations and rules as a browser that does not know it.
 */
export async function imitateOldBrowser(page: Page): Promise<void> {
  await page.addInitScript(removeNewerFunctions);
  await page.route("**/assets/*.css", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(newerCss, "unknown-$&") });
  });
}
