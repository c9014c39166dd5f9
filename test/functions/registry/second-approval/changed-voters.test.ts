// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { showHome } from "#functions/home/show-home.handler.ts";
import { reconcileSessions } from "#functions/jobs/reconcile-workflows.ts";
import { loadRegistry } from "#functions/registry/import/load-registry.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { sessionOpeningDigest } from "#schemas/rules/votes/session-digests.rules.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { seatChangeDriver } from "../seat-change-fixture.ts";

let deps: BlocFixture;
let seats: ReturnType<typeof seatChangeDriver>;
afterEach(() => deps.close());

const start = async () => {
  deps = await blocFixture({
    units: 6,
    blocs: [aBloc(1, range(1, 5))],
    seats: [["officer", "mau-3", "pho-3", "2021-01-01"]],
  });
  seats = seatChangeDriver(deps);
  await deps.nominate(1);
};
const openVote = async () => {
  await start();
  await deps.openVote("lan", [1]);
};

const reason = "Theo đề nghị của đơn vị";
const newcomer = { name: "Lê Mới", email: "moi@mau.example" };
const officer = (unit: number) => ({ organisation: `mau-${unit}`, role: "officer" });
const post = (who: string, params: Record<string, string>, fields: Record<string, string>) =>
  deps.request(who, "/", { reason, ...fields }, params);

const correct = (who: string, person: string, email = newcomer.email) =>
  correctPerson(deps, post(who, { person }, { name: deps.viewer(person).person.name, email }));
const end = (unit: number, from: string) => endRole(deps, post("lan", officer(unit), { from, until: "09/10/2022" }));
const handOver = (unit: number, from: string) =>
  handOverRole(deps, post("admin", officer(unit), { from, ...newcomer }));
const appoint = (unit: number) => appointPerson(deps, post("lan", officer(unit), { role: "officer", ...newcomer }));

const emailOf = async (id: string) => (await deps.registry.findPerson(id))?.email;
const officersOf = async (unit: number) =>
  (await deps.registry.listHoldersByOrganisation(`mau-${unit}`, "2022-10-10")).map(({ person }) => person.id);
const ballotsSentTo = (email: string) =>
  deps.mails.filter(({ to, link }) => to.email === email && link?.purpose === "ballot").length;

it("changes a voter's address only once a second person has approved, as an urgent task", async () => {
  await openVote();
  const { headers } = await correct("lan", "can-bo-2");
  expect(headers?.["location"]).toMatch(/^\/registry\/proposals\/h-/u);
  expect([await emailOf("can-bo-2"), ballotsSentTo(newcomer.email)]).toEqual(["can-bo-2@mau.example", 0]);
  expect(seats.approversAsked().toSorted()).toEqual(["admin", "can-bo-2", "desk"]);
  expect(deps.mails.at(-1)?.subject).toMatch(/^Gấp: /u);
  const home = parsePage(await showHome(deps, deps.request("desk", "/")));
  expect(home.text).toContain("Gấp: đang bỏ phiếu");
  expect(parsePage(await seats.openProposal("desk")).text).toContain("Bình xét Cờ thi đua năm 2022");

  await seats.answer("desk", "agreed");
  expect([await emailOf("can-bo-2"), ballotsSentTo(newcomer.email)]).toEqual([newcomer.email, 1]);
});

it("asks another reviewer of the province, but not the proposer's stand-in", async () => {
  await openVote();
  const term = { seat: "reviewer@lm-kon-tum", from: "10/10/2022", until: "20/10/2022" };
  await nameStandIn(deps, post("lan", {}, { ...term, name: "A Thay", email: "thay@mau.example" }));
  await correct("lan", "can-bo-2");
  expect(seats.approversAsked()).toHaveLength(3);
  await correct("desk", "can-bo-4", "khac@mau.example");
  expect(seats.approversAsked().slice(3)).toContain("lan");
});

it("needs approval for the address of a deputy, before any index shows the mandate", async () => {
  await openVote();
  const session = (await deps.sessions.find(deps.sessionId))!;
  const deputy = { name: "Người pho-3", position: "Phó giám đốc", email: "pho-3@mau.example" };
  await deps.holdIndexes();
  await nameDeputy(deps, session, session.electorate[2]!, deputy);
  await correct("lan", "pho-3");
  expect(await emailOf("pho-3")).toBe(deputy.email);
  await seats.answer("admin", "agreed");
  expect(await emailOf("pho-3")).toBe(newcomer.email);
});

it("needs approval to hand over or end a voter's seat", async () => {
  await openVote();
  await handOver(2, "can-bo-2");
  expect(await officersOf(2)).toEqual(["can-bo-2"]);
  await seats.answer("lan", "agreed");
  expect(ballotsSentTo(newcomer.email)).toBe(1);
  await end(4, "can-bo-4");
  expect(await officersOf(4)).toEqual(["can-bo-4"]);
  await seats.answer("desk", "agreed");
  expect(await officersOf(4)).toEqual([]);
});

it("gives no ballot to an added officer, even through a hand-over from a voter who has left", async () => {
  await openVote();
  await end(2, "can-bo-2");
  await seats.answer("desk", "agreed");
  await appoint(2);
  await handOver(2, "can-bo-2");
  expect(await officersOf(2)).toHaveLength(1);
  expect(ballotsSentTo(newcomer.email)).toBe(0);
});

it("needs no approval for those who do not vote, or after the count", async () => {
  await openVote();
  await correct("lan", "can-bo-6");
  await end(3, "pho-3");
  for (const unit of range(2, 5)) await deps.cast(unit, [1], () => true);
  await deps.count();
  await correct("lan", "can-bo-2", "khac@mau.example");
  expect(seats.approversAsked()).toEqual([]);
  expect(await emailOf("can-bo-2")).toBe("khac@mau.example");
});

it("shows every member who changed which voters in the 30 days before", async () => {
  await start();
  deps.setNow("2022-09-09T03:00:00.000Z");
  await correct("lan", "can-bo-1", "cu@mau.example");
  deps.setNow("2022-10-10T03:00:00.000Z");
  await correct("lan", "can-bo-2", "khac@mau.example");
  await end(3, "can-bo-3");
  await handOver(4, "can-bo-4");
  const moved = { ...deps.viewer("can-bo-5").person, email: "tep@mau.example" };
  await deps.importRegistryFile(RegistryFile.parse({ people: [moved] }));
  await deps.openVote("lan", [1]);

  const ballot = await castBallot(deps, aBallotRequest(deps.mailedTokens("ballot", "pho-3")[0]!));
  const session = await showSession(deps, deps.request("can-bo-1", "/", undefined, { id: deps.sessionId }));
  for (const { text } of [parsePage(ballot), parsePage(session)]) {
    expect(text).toContain("Người can-bo-2: đổi địa chỉ thư, 10/10/2022, do Y Lan ghi");
    expect(text).toContain("Người pho-3: một cán bộ khác của đơn vị thôi giữ vai trò");
    expect(text).toContain("Lê Mới: nhận vai trò, 10/10/2022, do Trần Quản ghi");
    expect(text).toContain("Người can-bo-5: đổi địa chỉ thư, 10/10/2022, theo tệp danh bạ");
    expect(text).not.toContain("Người can-bo-1: ");
    expect(text.indexOf("Người can-bo-5: đổi")).toBeLessThan(text.indexOf("Lê Mới: nhận"));
  }
});

const readBallot = async (personId: string) =>
  parsePage(await castBallot(deps, aBallotRequest(deps.mailedTokens("ballot", personId)[0]!))).text;
const loadSession = async () => (await deps.sessions.find(deps.sessionId))!;

it("shows the changes during the vote, also to a member who has voted, under the same opening digest", async () => {
  await openVote();
  const opened = await loadSession();
  await deps.cast(5, [1], () => true);
  await correct("lan", "can-bo-2", "khac@mau.example");
  await seats.answer("desk", "agreed");
  expect(await readBallot("can-bo-3")).toMatch(
    /Người can-bo-2: đổi địa chỉ thư, 10\/10\/2022, do Y Lan ghi, [^,]+ đồng ý/u,
  );
  await handOver(4, "can-bo-4");
  await seats.answer("lan", "agreed");
  expect(await readBallot("can-bo-3")).toContain("Lê Mới: nhận vai trò, 10/10/2022, do Trần Quản");
  await end(3, "can-bo-3");
  await seats.answer("desk", "agreed");
  expect(await readBallot("can-bo-5")).toContain("Người can-bo-3: thôi giữ vai trò, 10/10/2022");
  const moved = { ...deps.viewer("can-bo-1").person, email: "tep@mau.example" };
  await loadRegistry(deps, RegistryFile.parse({ people: [moved] }));
  expect(await readBallot("can-bo-5")).toContain("Người can-bo-1: đổi địa chỉ thư");

  const session = await loadSession();
  expect(session.voterChanges).toHaveLength(4);
  expect(sessionOpeningDigest(session, deps.hasher)).toBe(sessionOpeningDigest(opened, deps.hasher));
});

it("lists the changes of a session that an earlier release opened, at the next sweep", async () => {
  await start();
  await correct("lan", "can-bo-2");
  await deps.openVote("lan", [1]);
  const { voterChanges: _absent, ...older } = await loadSession();
  await deps.sessions.save(older);
  await reconcileSessions(deps);
  expect(await readBallot("can-bo-3")).toContain("Người can-bo-2: đổi địa chỉ thư");
});
