// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { aRound } from "#test/support/a-result.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

it("says on the deputy's page that a first round's ballot stands, although the second round failed", async () => {
  const deps = await voteFixture();
  onTestFinished(() => deps.close());
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
  await deps.cast("an-gia-lai", agreeTo(1));
  const results = [aRound(1, ["tied"]), { ...aRound(2, ["waits"]), present: 0, quorate: false }];
  await deps.sessions.save({ ...(await deps.loadSession(1)), state: "announced", round: 2, results });

  const { body } = await nameDeputyRoute(deps, aBallotRequest(deps.ballotToken("an-gia-lai")));
  expect(String(body)).toContain("phiếu đó có hiệu lực");
});
