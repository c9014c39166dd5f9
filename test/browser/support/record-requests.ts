import type { Page } from "playwright-core";
import { assetPaths } from "#functions/platform/assets/paths.ts";

/** A request that a page made. `bytes` is the size of its body. */
export type RecordedRequest = {
  readonly method: string;
  readonly url: string;
  readonly bytes: number;
};

/**
 * Records the page's requests from now on, except plain GETs of the product's own static assets.
 *
 * Browsers fetch those at times of their own: a font when its first letter is drawn, and the icon
 * after the load event (the headless shell never does). Their exact URLs can carry no data.
 */
export const recordRequests = (page: Page, origin: string): readonly RecordedRequest[] => {
  const assetUrls = new Set(Object.values(assetPaths).map((path) => new URL(path, origin).href));
  const requests: RecordedRequest[] = [];
  page.on("request", (request) => {
    const method = request.method();
    const url = request.url();
    const bytes = request.postDataBuffer()?.length ?? 0;
    if (method === "GET" && bytes === 0 && assetUrls.has(url)) return;
    requests.push({ method, url, bytes });
  });
  return requests;
};
