import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { chromium, type Browser } from "playwright-core";
import { findChromium } from "./find-chromium.ts";

const home = join(import.meta.dirname, "../../node_modules/.cache/chromium");

/**
 * Launches the local Chromium with only PATH inherited, so that pages render the same for every
 * user.
 */
export const launchBrowser = async (): Promise<Browser> => {
  const executablePath = findChromium();
  if (!executablePath)
    throw new Error("there is no Chromium on this machine; CHROMIUM can name one");
  mkdirSync(home, { recursive: true });
  return chromium.launch({
    executablePath,
    args: [
      "--disable-gpu",
      "--font-render-hinting=none",
      // A full Chromium contacts its vendor's hosts at every start; the tests need only loopback.
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
    ],
    env: { HOME: home, LANG: "C.UTF-8", PATH: process.env["PATH"] ?? "", TZ: "UTC" },
  });
};
