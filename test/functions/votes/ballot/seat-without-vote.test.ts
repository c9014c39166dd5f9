import { afterEach, expect, it } from "vitest";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { openOwnBallot } from "#functions/votes/ballot/open-own-ballot.handler.ts";
import { handOverSeatInSessions } from "#functions/votes/seats/hand-over-seats.ts";
import { inviteAtNewAddress } from "#functions/votes/seats/invite-at-new-address.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const successor = "can-bo-7";
const explanation = "Ông/bà không có lá phiếu ở vòng này";

/** Unit 2 votes, and its seat then passes to somebody from outside the bloc. */
async function start() {
  deps = await blocFixture({
    blocs: [aBloc(1, range(1, 6))],
    seats: [["officer", "mau-2", successor, "2022-01-01"]],
  });
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
  await deps.cast(2, [1], () => true);
  const seat = { role: "officer", organisationId: "mau-2" } as const;
  const next = deps.viewer(successor).person;
  expect(await handOverSeatInSessions(deps, { seat, from: "can-bo-2", next, by: "lan" })).toMatchObject([
    { outcome: "already-cast" },
  ]);
}

const openBallot = async (token = "", fields?: Record<string, string>) =>
  parsePage(await castBallot(deps, aBallotRequest(token, fields)));

it("explains to a successor who presses their task's button why they have no ballot", async () => {
  await start();
  const request = deps.request(successor, "/", undefined, { id: deps.sessionId });
  const { location } = parsePage(await openOwnBallot(deps, request));
  const page = await openBallot(location?.split("/").at(-1));
  expect([page.status, page.text]).toEqual([200, expect.stringContaining(explanation)]);
});

it("explains it behind an emailed link too, which casts no second ballot", async () => {
  await start();
  await inviteAtNewAddress(deps, deps.viewer(successor).person);
  const token = deps.mailedTokens("ballot", successor).at(-1);
  expect((await openBallot(token)).text).toContain(explanation);
  const cast = await openBallot(token, { step: "cast", [`choice-${anId("n", 1)}`]: "agree" });
  expect(cast.status).toBe(409);
  expect(await deps.ballotBoxes.hasVoted(deps.sessionId, 1, successor)).toBe(false);
});
