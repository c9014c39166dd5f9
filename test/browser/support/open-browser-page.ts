import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { signInAs } from "./sign-in-as.ts";

type Options = BrowserContextOptions & { readonly as?: string | undefined };

export const phoneViewport = { width: 360, height: 740 };

/**
 * Opens a phone-sized page in a new browser context, signed in if `as` is set. Disposing closes the
 * context.
 */
export const openBrowserPage = async (
  browser: Browser,
  home: string,
  { as, ...options }: Options = {},
): Promise<{ readonly page: Page } & AsyncDisposable> => {
  const context = await browser.newContext({
    baseURL: home,
    viewport: phoneViewport,
    locale: "vi-VN",
    ...options,
  });
  context.setDefaultTimeout(60_000);
  if (as !== undefined) await signInAs(context, home, as);
  return { page: await context.newPage(), [Symbol.asyncDispose]: () => context.close() };
};
