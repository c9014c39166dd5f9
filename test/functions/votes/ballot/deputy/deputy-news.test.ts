// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { cancelSessionRoute } from "#functions/votes/session/manage/cancel-session.handler.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
const deputy = { name: "Thay", position: "Phó", email: "thay@dak-nong.example" };
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeEach(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  await nameDeputyRoute(deps, aBallotRequest(deps.ballotToken("an-dak-nong"), { step: "name", ...deputy }));
});
afterEach(() => deps.close());

const deputyMails = (kind: string) => deps.mails.filter((mail) => mail.kind === kind && mail.to.email === deputy.email);

it("tells a deputy of a cancellation, without a link", async () => {
  const form = new URLSearchParams({ reason: "Cụm sẽ họp" });
  const request = aSignedInRequest(signedInAs("desk"), { method: "POST", form, params: { id: sessionId } });
  await cancelSessionRoute(deps, request);
  await deps.steps.announce({ sessionId });

  const mails = deputyMails("session-cancelled");
  expect(mails).toHaveLength(1);
  expect(mails[0]?.text).not.toMatch(/\/(sessions|ballot)\//u);
});

it("tells a deputy once of a withdrawal", async () => {
  const before = (await deps.nominations.find(anId("n", 1)))!;
  await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "withdrawn" }, events: [] });
  await sweepDeadlines(deps);
  await watchOperation(deps, {});
  await watchOperation(deps, {});
  expect(deputyMails("ballot-changed")).toHaveLength(1);
});
