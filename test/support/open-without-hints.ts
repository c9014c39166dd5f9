import { randomUUID } from "node:crypto";
import type { BrowserPage, SimulatedBrowser } from "../../infra/scenarios/demo/browser.ts";

/**
 * Opens a page with a new cookie, so that its function has no read hints for the visitor. The limits
 * on reads are for a first visit, and a second one would make fewer requests.
 */
export function openWithoutHints(browser: SimulatedBrowser, path: string): Promise<BrowserPage> {
  return browser.open(path, `visit=${randomUUID()}`);
}
