import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { chromium, type Browser } from "playwright-core";
import { findChromium } from "../find-chromium.ts";

const home = join(import.meta.dirname, "../../../node_modules/.cache/chromium");

const disabledFeatures = [
  // A full Chromium renders its address bar's popups for each window, at a second of CPU time.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "WebUIOmniboxFullPopup",
  "PreloadTopChromeWebUI",
  // These set up a frame or a process in advance for every page load.
  "RenderDocument",
  "SpareRendererForSitePerProcess",
  // Playwright's own list (`chromiumSwitches`), which a second `--disable-features` replaces.
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "TcpPortRandomizationWin",
  "ThirdPartyStoragePartitioning",
];

/**
 * Launches the local Chromium with only PATH inherited, so that pages render the same for every
 * user.
 */
export const launchBrowser = async ({ keepsPagesForBack = false } = {}): Promise<Browser> => {
  const executablePath = findChromium();
  if (!executablePath) throw new Error("there is no Chromium on this machine; CHROMIUM can name one");
  mkdirSync(home, { recursive: true });
  return chromium.launch({
    executablePath,
    // Playwright turns off the back-forward cache, which people's browsers have.
    ignoreDefaultArgs: keepsPagesForBack ? ["--disable-back-forward-cache"] : [],
    args: [
      "--disable-gpu",
      `--disable-features=${disabledFeatures.join(",")}`,
      // Each page loads axe afresh, and is left before optimising it would pay off.
      "--js-flags=--max-opt=1 --min-semi-space-size=32",
      "--font-render-hinting=none",
      // A full Chromium contacts its vendor's hosts at every start; the tests need only loopback.
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1",
    ],
    env: { HOME: home, LANG: "C.UTF-8", PATH: process.env["PATH"] ?? "", TZ: "UTC" },
  });
};
