// @module-tag premerge

import { expect, inject, it, onTestFinished } from "vitest";
import { reviewTable } from "#functions/nominations/review/list/review-list.handler.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { launchBrowser } from "../support/browser.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

it("keeps a dossier held back when the other rows of its table change", async () => {
  const deps = await deskFixture();
  onTestFinished(() => deps.close());
  for (const number of [1, 2]) await deps.nominate(number);
  const path = `${deps.mailedTokens("review", "lan").at(-1)}/reviewer_lm-kon-tum_lm-kon-tum`;
  await using browser = await launchBrowser();
  // The shared host serves only the assets, because other files need its tables unchanged.
  await using visit = await openBrowserPage(browser, inject("stage").url);
  const { page } = visit;
  await page.route("**/review/**", async (route) => {
    const request = { ...aReviewRequest(path), query: new URLSearchParams() };
    const { body } = await reviewTable(deps, request);
    await route.fulfill({ contentType: "text/html", body: String(body) });
  });
  await page.goto(`/review/${path}`);
  await page.locator(`#hold-${anId("n", 1)}`).check();

  await deps.nominate(3);
  await page.goto(`/review/${path}`);

  expect(await page.locator("[name=hold]").count()).toBe(3);
  expect(await page.locator(`#hold-${anId("n", 1)}`).isChecked()).toBe(true);
});
