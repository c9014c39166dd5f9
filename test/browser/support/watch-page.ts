import type { ConsoleMessage, Page, Request } from "playwright-core";

/** Records a page's console errors and the URLs it requests, until it is disposed of. */
export const watchPage = (page: Page) => {
  const consoleErrors: string[] = [];
  const requestedUrls: string[] = [];
  const onConsole = (message: ConsoleMessage) => {
    // Chromium logs a page's own 4xx status as a failed resource load.
    const ofPage = message.location().url === page.url();
    if (message.type() !== "error" || (ofPage && /status of 4\d\d/.test(message.text()))) return;
    consoleErrors.push(message.text());
  };
  const onError = (error: Error) => consoleErrors.push(String(error));
  const onRequest = (request: Request) => {
    if (/^https?:/.test(request.url())) requestedUrls.push(request.url());
  };
  page.on("console", onConsole).on("pageerror", onError).on("request", onRequest);
  return {
    consoleErrors,
    requestedUrls,
    [Symbol.dispose]: () => {
      page.off("console", onConsole).off("pageerror", onError).off("request", onRequest);
    },
  };
};
