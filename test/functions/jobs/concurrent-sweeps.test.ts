// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { runInterleavings } from "#test/support/interleavings.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
type Fixture = typeof deps;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const interleavings = 6;
const forEveryRun = (value: unknown) => Array.from({ length: interleavings }, () => value);
const id = anId("n", 1);

/** Creates two nominations that are due today, and returns the review token of the first. */
const createDueNominations = async () => {
  await deps.nominate(1);
  await deps.nominate(2);
  const [token = ""] = deps.tokens("lan");
  deps.setNow("2022-10-17T03:00:00.000Z");
  return token;
};
const sweep = (deps: Fixture) => sweepDeadlines(deps);
const answer = (fields: Record<string, string>) => (deps: Fixture, token: string) =>
  reviewDossier(deps, aReviewRequest(token, fields));
const withdraw = (deps: Fixture) =>
  withdrawNomination(
    deps,
    aSignedInRequest(signedInAs("hoa"), {
      method: "POST",
      params: { id },
      path: `/nominations/${id}/withdraw`,
    }),
  );

it("overlapping sweeps remind once, even while a reviewer answers", async () => {
  const actions = [sweep, sweep, answer({ answer: "approve" })];
  const found = await runInterleavings(deps, interleavings, createDueNominations, actions, async () => ({
    kinds: await deps.kinds(1),
    // One digest on the day of arrival and one today.
    mails: deps.mails.filter(({ kind, to }) => kind === "daily" && to.personId === "lan").length,
  }));
  expect(found).toEqual(forEveryRun({ kinds: ["stage-opened", "stage-approved"], mails: 2 }));
});

it("records one of two concurrent answers and a withdrawal, and resumes the workflow with only that one", async () => {
  const sentBack = answer({ answer: "return", "why-minutes": "Thiếu chữ ký." });
  const actions = [answer({ answer: "approve" }), sentBack, withdraw];
  const found = await runInterleavings(deps, interleavings, createDueNominations, actions, async () => ({
    events: (await deps.kinds(1)).filter((kind) => kind !== "closed").length,
    told: deps.resumed.map(({ result }) => result),
    stands: (await deps.stage(1)).answer,
  }));
  for (const { events, told, stands } of found) expect([events, told]).toEqual([2, [stands]]);
});
