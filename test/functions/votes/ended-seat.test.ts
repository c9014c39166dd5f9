// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { openOwnBallot } from "#functions/votes/ballot/open-own-ballot.handler.ts";
import { notifyCancellation } from "#functions/votes/results/notify-voters.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

/** Unit 2's voter loses that seat after the invitation, but still sees the bloc as unit 3's officer. */
const start = async () => {
  deps = await blocFixture({
    blocs: [aBloc(1, range(1, 6))],
    seats: [["officer", "mau-3", "can-bo-2", "2021-01-01"]],
  });
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
  const { person, seats } = deps.viewer("can-bo-2");
  const ended = { ...seats[0]!, until: "2022-10-09" };
  await deps.registry.endSeat(ended, { actor: { kind: "system" }, facts: {} });
  return { person, seats: seats.slice(1) };
};
const sentTo = (personId: string, kind: string) =>
  deps.mails.filter((mail) => mail.to.personId === personId && mail.kind === kind);

it("offers no ballot to a member whose seat has ended", async () => {
  const viewer = await start();
  const params = { id: deps.sessionId };
  const request = { ...deps.request("can-bo-2", "/", undefined, params), viewer };
  const pageContext = { ...request.pageContext, viewer };
  const page = await showSession(deps, { ...request, pageContext });
  expect(page.body).not.toContain(`/sessions/${deps.sessionId}/ballot`);
  const { location } = parsePage(await openOwnBallot(deps, request));
  expect(location).toBe(`/sessions/${deps.sessionId}`);
});

it("does not invite them to a later round, nor wait for that invitation", async () => {
  await start();
  deps.mails.length = 0;
  await inviteVoters(deps, { sessionId: deps.sessionId, round: 1, taskToken: "again" });
  expect([sentTo("can-bo-2", "ballot-asked"), sentTo("can-bo-3", "ballot-asked").length]).toEqual([[], 1]);
  for (const unit of range(3, 5)) await deps.cast(unit, [1], () => true);
  await deps.count();
  expect((await deps.sessions.find(deps.sessionId))?.extensions).toBeUndefined();
});

it("tells them the result without pointing to their dead link", async () => {
  await start();
  for (const unit of range(3, 6)) await deps.cast(unit, [1], () => true);
  await deps.count();
  await deps.announce();
  const mentionsLink = (id: string) => sentTo(id, "result-told")[0]?.text.includes("Đường dẫn bỏ phiếu");
  expect([mentionsLink("can-bo-2"), mentionsLink("can-bo-3")]).toEqual([false, true]);
});

it("sends them no link to a cancelled session, whose page they may not open", async () => {
  await start();
  await notifyCancellation(deps, (await deps.sessions.find(deps.sessionId))!);
  const hasLink = (id: string) => sentTo(id, "session-cancelled").some(({ text }) => text.includes("/sessions/"));
  expect([hasLink("can-bo-2"), hasLink("can-bo-3")]).toEqual([false, true]);
});

it("offers to name a stand-in only to those who can", async () => {
  await start();
  const isOffered = async (who: string) =>
    String((await showHome(deps, deps.request(who, "/"))).body).includes('href="/stand-in"');
  const people = ["lan", "can-bo-1", "admin", "council-2", "an-kon-tum"];
  expect(await Promise.all(people.map(isOffered))).toEqual([true, true, true, false, false]);
});
