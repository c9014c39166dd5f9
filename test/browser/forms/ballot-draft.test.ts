// @module-tag premerge

import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import type { LinkDraft } from "#functions/platform/pure/page-context.ts";
import { ballotForm } from "#functions/votes/ballot/ballot-form.rules.ts";
import { BallotReviewPage } from "#functions/votes/ballot/ballot-review.page.tsx";
import { BallotPage } from "#functions/votes/ballot/ballot.page.tsx";
import { buildBallotPaper } from "#functions/votes/ballot/ballot.rules.ts";
import { withGroups } from "#functions/votes/ballot/groups/groups.rules.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";
import { launchBrowser } from "../support/browser.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const candidates = Array.from({ length: 14 }, (_, index) => aCandidate(index + 1, { award: "MEDAL_COOP" }));
const session = aSession({}, { body: "council", candidates });

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

function renderBallot(path: string, linkDraft: LinkDraft | undefined, requestedIds: string[], Page = BallotPage) {
  const paper = withGroups(buildBallotPaper(session, aVoter(1), 1), requestedIds);
  const props = { session, paper, form: ballotForm("vi", paper).blank() };
  return renderPage(
    Page,
    { ...props, answers: [] },
    {
      language: "vi",
      path,
      csrfToken: path,
      mock: true,
      linkDraft,
    },
  );
}

it("shares a ballot's draft between one person's links, until a page calls it obsolete", async () => {
  await using visit = await openBrowserPage(browser, inject("stage").url);
  const { page } = visit;
  // The shared host serves only the assets, because other files need its ballots uncast.
  const countAnswers = async (token: string, draft?: LinkDraft, requestedIds: string[] = []) => {
    const path = `/ballot/${token}`;
    await page.route(`**${path}`, (route) =>
      route.fulfill({ contentType: "text/html", body: renderBallot(path, draft, requestedIds) }),
    );
    await page.goto(path);
    return page.locator(":checked").count();
  };
  const member = { key: "member", isObsolete: false };

  await countAnswers("invitation", member);
  await page.locator("#group-MEDAL_COOP").check();
  expect(await countAnswers("invitation", member)).toBe(1);
  expect(await countAnswers("reminder", member, [candidates[0]!.nominationId])).toBe(1);
  expect(await countAnswers("deputy", { ...member, key: "deputy" })).toBe(0);
  await countAnswers("reminder", { ...member, isObsolete: true });
  expect(await page.evaluate("localStorage.length")).toBe(0);
});

it("shows an answer from one tab in the other, and erases it there once the ballot is cast", async () => {
  await using visit = await openBrowserPage(browser, inject("stage").url);
  const context = visit.page.context();
  await context.route("**/ballot/*", (route) => {
    const { pathname } = new URL(route.request().url());
    const draft = { key: "member", isObsolete: pathname.endsWith("cast") };
    const Page = route.request().method() === "POST" ? BallotReviewPage : BallotPage;
    return route.fulfill({
      contentType: "text/html",
      body: renderBallot(pathname, draft, [], Page),
    });
  });
  const [first, second] = [visit.page, await context.newPage()];
  await first.goto("/ballot/invitation");
  await second.goto("/ballot/reminder");

  await second.locator("#group-MEDAL_COOP").check();
  await expect.poll(() => first.locator("#group-MEDAL_COOP").isChecked()).toBe(true);

  const review = async (tab: typeof first) => {
    await tab.getByRole("button", { name: "Xem lại phiếu" }).click();
    await tab.locator("[value=cast]").waitFor();
    await tab.waitForLoadState();
  };
  const disagree = "[name=group-MEDAL_COOP][value=disagree]";
  await review(first);
  await second.locator(disagree).check();
  await first.locator(`${disagree}:checked`).waitFor();

  await review(first);
  await (await context.newPage()).goto("/ballot/cast");
  await first.locator(`${disagree}:not(:checked)`).waitFor();
  await expect.poll(() => second.locator(":checked").count()).toBe(0);
});
