// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { followUpOnCorrection, saveCorrection } from "#functions/registry/people/correct-record.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { inviteVoters } from "#functions/votes/session/open/invite-voters.handler.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const loadSession = async () => (await deps.sessions.find(deps.sessionId))!;
const kindsSentTo = (email: string) => deps.mails.filter(({ to }) => to.email === email).map(({ kind }) => kind);

const openVote = async () => {
  deps = await blocFixture({
    blocs: [aBloc(1, range(1, 5))],
    seats: [["officer", "mau-3", "pho-3", "2021-01-01"]],
  });
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
};

const moveAddress = async (id: string, email: string) => {
  const was = (await deps.registry.findPerson(id))!;
  const correction = { was, now: { ...was, email }, by: "Y Lan", reason: "Đổi thư", occasion: id };
  await saveCorrection(deps, correction, { actor: { kind: "system" } });
  await followUpOnCorrection(deps, correction);
};

it("sends a former address the notice of the change and nothing else", async () => {
  await openVote();
  const { electorate } = await loadSession();
  deps.mails.length = 0;
  await moveAddress("can-bo-2", "moi@mau.example");
  const session = await loadSession();
  const { closesAt } = session;
  const extension = { by: "lan", at: deps.clock.now(), round: 1, from: closesAt, to: closesAt };
  await deps.sessions.save({ ...session, extensions: [extension] });
  await inviteVoters(deps, { sessionId: session.id, round: 1, taskToken: "again" });
  for (const unit of range(2, 5)) await deps.cast(unit, [1], () => true);
  await deps.count();
  await deps.announce();

  expect(kindsSentTo("can-bo-2@mau.example")).toEqual(["seat-changed"]);
  expect(kindsSentTo("moi@mau.example")).toEqual(
    expect.arrayContaining(["ballot-asked", "ballot-extended", "ballot-receipt", "result-told"]),
  );
  expect((await loadSession()).electorate).toEqual(electorate);
});

it("moves the link of a deputy who has an account to the new address", async () => {
  await openVote();
  const session = await loadSession();
  const member = session.electorate.find(({ personId }) => personId === "can-bo-3")!;
  const deputy = { name: "Người pho-3", position: "Phó giám đốc", email: "pho-3@mau.example" };
  expect((await nameDeputy(deps, session, member, deputy)).outcome).toBe("named");
  await moveAddress("pho-3", "moi@mau.example");
  const links = deps.mailedTokens("ballot", "pho-3").map((one) => resolveLink(deps, one, "ballot"));
  expect(await Promise.all(links)).toMatchObject([
    { outcome: "dead", why: "address-changed" },
    { outcome: "live", link: { email: "moi@mau.example", deputyFor: "can-bo-3" } },
  ]);
});
