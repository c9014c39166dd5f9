// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { listSessions } from "#functions/votes/session/view/list-sessions.handler.ts";
import { describeSessionState } from "#functions/votes/session/view/session-state.rules.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const quorate = { round: 1, quorate: true };
const inquorate = { round: 1, quorate: false };

it.each([
  { results: [quorate], state: "announced", shape: "tick", text: "Announced" },
  { results: [inquorate], state: "announced", shape: "alert", text: "No quorum" },
  { results: [inquorate], state: "cancelled", shape: "cross", text: "Cancelled" },
  { results: [quorate, { ...inquorate, round: 2 }], state: "announced", shape: "alert", text: "No quorum in round 2" },
  {
    results: [{ ...quorate, damage: { refused: 1, unmatched: 0 } }],
    state: "announced",
    shape: "alert",
    text: "Void count",
  },
] as const)("tags a vote as $text", ({ results, state, shape, text }) => {
  expect(describeSessionState({ results, round: results.length }, state, "en")).toEqual({ shape, text });
});

it("tags a vote without a quorum as such, in the list and on its page", async () => {
  const deps = await voteFixture();
  onTestFinished(() => deps.close());
  const sessionId = anId("s", 1);
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "waits" });
  deps.setNow("2022-10-17T03:00:00.000Z");
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });

  const request = aSignedInRequest(signedInAs("desk"), { params: { id: sessionId } });
  for (const { body } of [await listSessions(deps, request), await showSession(deps, request)])
    expect(String(body).match(/Không đủ số thành viên<|Đã công bố</gu)).toEqual(["Không đủ số thành viên<"]);
});
