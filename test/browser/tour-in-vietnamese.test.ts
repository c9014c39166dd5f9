// @module-tag long

import { it } from "vitest";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "./support/browser.ts";
import { followTour } from "./support/follow-tour.ts";

it("leads a Vietnamese phone from / to a PDF that verifies, in at most 18 clicks", async () => {
  await using host = await startSeasonHost();
  await using browser = await launchBrowser();
  host.extend(createTour(host));
  await followTour(browser, host.url, "vi-VN");
});
