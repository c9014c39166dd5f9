// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { askByReview } from "#functions/nominations/questions/ask-by-review.handler.ts";
import { reviewTable } from "#functions/nominations/review/list/review-list.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { peopleListDriver } from "../people-list/people-list-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;
let [token, review, list] = ["", "", ""];

beforeAll(async () => {
  deps = await deskFixture(undefined, meter.through);
  await deps.nominate(1);
  const [person] = await peopleListDriver(deps).submit("hoa", 3);
  if (!person) throw new Error("The people list produced no nomination");
  await openStage(deps, { nominationId: person.id, current: 0, visit: 1, taskToken: "waits" });
  review = deps.tokens("lan").at(-1) ?? "";
  token = review.split("/")[0] ?? "";
  list = `${token}/${person.listId}`;
});
afterAll(() => deps.close());

const openQuestionForm = (whom: string) =>
  askByReview(deps, { ...aReviewRequest(review), query: new URLSearchParams({ whom }) });

it.each<[string, () => Promise<unknown>]>([
  ["the list of pending reviews", () => showPendingReviews(deps, aReviewRequest(token))],
  ["a review", () => reviewDossier(deps, aReviewRequest(review))],
  ["a review of many people", () => reviewTable(deps, aReviewRequest(list))],
  ["a province's table", () => reviewTable(deps, aReviewRequest(`${token}/reviewer_lm-kon-tum_lm-kon-tum`))],
  ["a question to the unit", () => openQuestionForm("unit")],
  ["a question to an office", () => openQuestionForm("office")],
])("loads %s within the budget of database requests", async (_page, loadPage) => {
  const { requests } = await meter.measure(() => withRequestCache(loadPage));
  expect(requests).toBeLessThanOrEqual(pageReadBudget.requests);
});
