// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
const leader = "an-lam-dong";
const newSession = "/sessions/new?season=nam-2022&body=cluster&cluster=tay-nguyen";
let deps: Awaited<ReturnType<typeof voteFixture>>;

// Nobody votes, so the nominee waits.
beforeEach(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "token" });
  deps.setNow("2022-10-16T10:00:01.000Z");
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
});
afterEach(() => deps.close());

async function listNextVotes(who: string): Promise<string[]> {
  const { links } = parsePage(
    await showSession(deps, aSignedInRequest(signedInAs(who), { params: { id: sessionId } })),
  );
  return links.map(({ href }) => href).filter((href) => href.startsWith("/sessions/") && !href.includes(sessionId));
}

it("offers the next vote only to its organiser", async () => {
  expect(await Promise.all([leader, "an-dak-lak", "desk"].map(listNextVotes))).toEqual([[newSession], [], []]);
});

it("leads to the next vote once it is open", async () => {
  await deps.open(2, { date: "2022-10-25" });
  expect(await listNextVotes(leader)).toEqual([`/sessions/${anId("s", 2)}`]);
});

it("offers no vote on a nominee until its hold ends", async () => {
  await freezeAsDesk(deps, anId("n", 1));
  expect(await listNextVotes(leader)).toEqual([]);
  await unfreezeAsDesk(deps, anId("n", 1));
  expect(await listNextVotes(leader)).toEqual([newSession]);
});

it("leads the desk from the council's result to a vote on the nominee that it left for later", async () => {
  const route = [{ name: "council-vote", secondsToAnswer: 1000 } as const];
  await deps.nominate(2, "gia-lai", { award: "MERIT_CHAIR", route, holder: deskSeat });
  await deps.nominate(3, "dak-lak", { award: "MERIT_CHAIR", route, holder: deskSeat });
  const council = { sessionId: anId("s", 2), round: 1 };
  await deps.open(2, { date: "2022-10-25", nominations: [anId("n", 2)] }, "council");
  await deps.steps.invite({ ...council, taskToken: "token" });
  deps.setNow("2022-10-25T10:00:01.000Z");
  await deps.steps.tally(council);
  await deps.steps.announce(council);

  const request = aSignedInRequest(signedInAs("desk"), { params: { id: council.sessionId } });
  expect(parsePage(await showSession(deps, request)).text).toContain("HTX gia-lai; HTX dak-lak");
});
