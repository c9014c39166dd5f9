import type { Page } from "playwright-core";

/** Records a page's console errors and the URLs it requests. */
export const watchPage = (page: Page) => {
  const consoleErrors: string[] = [];
  const requestedUrls: string[] = [];
  page.on("console", (message) => {
    // Chromium logs a page's own 4xx status as a failed resource load.
    const ofPage = message.location().url === page.url();
    if (message.type() !== "error" || (ofPage && /status of 4\d\d/.test(message.text()))) return;
    consoleErrors.push(message.text());
  });
  page.on("pageerror", (error) => consoleErrors.push(String(error)));
  page.on("request", (request) => {
    if (/^https?:/.test(request.url())) requestedUrls.push(request.url());
  });
  return { consoleErrors, requestedUrls };
};
