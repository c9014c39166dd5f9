// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { isRefusable } from "#functions/nominations/stages/desk-actions.rules.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { agreeTo } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { readTraceTurn } from "#test/support/stated-turns.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
});
afterEach(() => deps.close());

const inCluster = { clusterId: "tay-nguyen" };
const load = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
const setFlags = (flagsPerCluster: number) => load({ seasons: [{ ...sampleRegistry.seasons[0], flagsPerCluster }] });
const setMembers = (count: number) => {
  const cluster = sampleRegistry.clusters[0]!;
  return load({ clusters: [{ ...cluster, members: cluster.members.slice(-count) }] });
};

async function sweepAndRead() {
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
  const hasRow = async (personId: string, text: string) =>
    (await deps.rows(personId)).some((row) => row.includes(text));
  return {
    board: parsePage(await showDesk(deps, aSignedInRequest(signedInAs("desk")))).text,
    isLeaderAsked: await hasRow("an-lam-dong", "phiên"),
    isDeskAsked: await hasRow("desk", "vướng"),
  };
}
const stalled = (reason: string) => ({
  board: expect.stringContaining(reason),
  isLeaderAsked: false,
  isDeskAsked: true,
});
const waiting = {
  board: expect.stringContaining("Không có nơi nào quá hạn hay vướng mắc"),
  isLeaderAsked: true,
  isDeskAsked: false,
};

it.each([
  [2, "chưa đủ thành viên để bỏ phiếu kín"],
  [3, "không đủ thành viên được bỏ phiếu cho hồ sơ này"],
])("a nomination in a cluster of %i stalls until the cluster grows", async (members, reason) => {
  await setMembers(members);
  await deps.nominate(1, "lam-dong", inCluster);
  expect(await sweepAndRead()).toEqual(stalled(reason));
  await setMembers(4);
  expect(await sweepAndRead()).toEqual(waiting);
  expect(await deps.open(1)).toMatchObject({ outcome: "opened" });
});

async function readNamedPeople(number: number) {
  const dossier = await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id: anId("n", number) } }));
  return readTraceTurn(parse(String(dossier.body))).people;
}

it.each([2, 3])("a cluster of %i names the desk, and its leader again once it has grown", async (members) => {
  await setMembers(members);
  await deps.nominate(1, "lam-dong", inCluster);
  await sweepDeadlines(deps);
  expect(await readNamedPeople(1)).toEqual([signedInAs("desk").person.name]);

  await setMembers(4);
  await sweepDeadlines(deps);
  expect(await readNamedPeople(1)).toEqual([signedInAs("an-lam-dong").person.name]);
});

it("the leader of a cluster that has grown gets her task before the next sweep", async () => {
  await setMembers(2);
  await deps.nominate(1, "lam-dong", inCluster);
  await sweepDeadlines(deps);

  await setMembers(4);
  expect((await loadTasks(deps, signedInAs("an-lam-dong"))).rows).toMatchObject([{ kind: "clusterSession" }]);
});

async function keepOnlyVoter(personId: string) {
  const others = sampleRegistry.roles.filter((seat) => seat.role === "cluster-voter" && seat.personId !== personId);
  await load({ roles: others.map((seat) => ({ ...seat, until: "2022-09-01" })) });
}

it("a leader's vacant seat is not shown as the desk's, although voters are missing too", async () => {
  await keepOnlyVoter("an-gia-lai");
  await deps.nominate(1, "kon-tum", inCluster);
  await sweepDeadlines(deps);
  expect(await readNamedPeople(1)).toEqual([]);
});

it("the administrator's email about missing voters names the cluster, not its leader", async () => {
  await keepOnlyVoter("an-lam-dong");
  await deps.nominate(1, "kon-tum", inCluster);
  await sweepDeadlines(deps);
  expect(deps.mails.map(({ subject }) => subject)).toContain(
    `Hồ sơ vướng, cần người quản trị: ${sampleRegistry.clusters[0]!.name}`,
  );
});

const readLinks = async (who: string) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id: anId("n", 1) } }))).links;

it.each([2, 3])("a stall in a cluster of %i leads to the cluster's form", async (members) => {
  await setMembers(members);
  await deps.nominate(1, "lam-dong", inCluster);
  await sweepDeadlines(deps);
  expect(await readLinks("desk")).toContainEqual({
    text: "Thêm thành viên cho cụm",
    href: "/registry/clusters/2022/tay-nguyen",
  });
});

it("a council without members leads the administrator to appoint one", async () => {
  const members = sampleRegistry.roles.filter(({ role }) => role === "council-member");
  await load({ roles: members.map((role) => ({ ...role, until: "2022-09-01" })) });
  await deps.nominate(1, "kon-tum", { route: [{ name: "council-vote", secondsToAnswer: 86_400 }], holder: deskSeat });
  const appointing = {
    text: "Ghi thêm người bỏ phiếu",
    href: "/registry/organisations/lien-minh-htx-viet-nam/people?role=council-member",
  };
  expect(await readLinks("admin")).toContainEqual(appointing);
  expect(await readLinks("desk")).not.toContainEqual(appointing);
});

it("a nomination that no cluster takes can be ended", async () => {
  const { id } = await deps.nominate(1, "kon-tum", { clusterId: undefined, holder: deskSeat });
  const href = `/desk/nominations/${id}/refuse`;
  expect(await readLinks("desk")).toContainEqual({ text: "Kết thúc vì không xếp được cụm", href });
  expect(isRefusable((await deps.nominations.find(id))!)).toBe(true);
});

async function awardFirstFlag() {
  const sessionId = anId("s", 1);
  await deps.nominate(1, "kon-tum", inCluster);
  await deps.startVote(1, "cluster");
  for (const voter of ["gia-lai", "dak-lak", "dak-nong", "lam-dong"]) await deps.cast(`an-${voter}`, agreeTo(1));
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
  const winner = (await deps.nominations.find(anId("n", 1)))!;
  const after = { ...winner, state: "closed", ending: "decided", holder: undefined } as const;
  await deps.nominations.save({ before: winner, after, events: [] });
}

async function shrinkAfterVote(members: number) {
  await setFlags(2);
  await awardFirstFlag();
  await setMembers(members);
  return deps.nominate(2, "lam-dong", inCluster);
}

const listConferenceTasks = async (who: string) =>
  (await loadTasks(deps, signedInAs(who))).rows.filter(({ kind }) => kind === "clusterConference");

it.each([2, 3])("after intake, a cluster that has shrunk to %i stalls, and stays with its leader", async (members) => {
  const { id } = await shrinkAfterVote(members);
  await load({ seasons: [{ ...sampleRegistry.seasons[0], flagsPerCluster: 2, closes: "2022-10-10" }] });
  deps.setNow("2022-12-20T03:00:00.000Z");

  expect(await sweepAndRead()).toEqual(stalled("cần bình xét tại hội nghị"));
  expect(await listConferenceTasks("an-lam-dong")).toMatchObject([
    { href: expect.stringMatching(/^\/meetings\/new/u) },
  ]);
  const { text } = parsePage(await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id } })));
  expect(await readNamedPeople(2)).toEqual([signedInAs("an-lam-dong").person.name]);
  expect(text).toContain("Xin đề nghị cụm trưởng họp hội nghị");
  expect(text).not.toMatch(/xử lý thay|chưa mở phiên/iu);
});

it.each([2, 3])("during intake, a cluster that has shrunk to %i is led to a conference", async (members) => {
  await shrinkAfterVote(members);
  expect(await sweepAndRead()).toMatchObject({ board: waiting.board, isDeskAsked: false });
  expect(await listConferenceTasks("an-lam-dong")).toMatchObject([{ isOptional: true }]);
  const query = new URLSearchParams({ season: sampleRegistry.seasons[0]!.id, body: "cluster" });
  const { links, text } = parsePage(
    await openSessionRoute(deps, aSignedInRequest(signedInAs("an-lam-dong"), { query })),
  );
  expect(text).toContain("Các hồ sơ đang chờ đều chưa đưa ra bỏ phiếu được.");
  expect(links.map(({ href }) => href)).toContainEqual(expect.stringMatching(/^\/meetings\/new/u));
});

it("a nomination that comes after the cluster's last flag stalls until there is another", async () => {
  await setFlags(1);
  await awardFirstFlag();
  await deps.nominate(2, "gia-lai", inCluster);
  expect(await sweepAndRead()).toEqual(stalled("cụm không còn suất cờ"));
  const dossier = await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id: anId("n", 2) } }));
  expect(parsePage(dossier).links).toContainEqual({
    text: "Kết thúc vì hết suất",
    href: `/desk/nominations/${anId("n", 2)}/refuse`,
  });
  expect(readTraceTurn(parse(String(dossier.body)))).toMatchObject({ people: [signedInAs("desk").person.name] });
  expect((await deps.nominations.find(anId("n", 2)))?.holder?.role).toBe("cluster-voter");
  await setFlags(2);
  expect(await sweepAndRead()).toEqual(waiting);
});

it("a nomination that arrives after the last flag is the desk's task at once, and not the leader's", async () => {
  await setFlags(1);
  await awardFirstFlag();
  const { id } = await deps.nominate(2, "gia-lai", inCluster);

  await openStage(deps, { nominationId: id, current: 0, visit: 2, taskToken: "vote" });

  const listKinds = async (who: string) => (await loadTasks(deps, signedInAs(who))).rows.map(({ kind }) => kind);
  expect(await listKinds("an-lam-dong")).not.toContain("clusterSession");
  expect(await listKinds("desk")).toContain("stalled");
});

describe("the blank form that opens a cluster's vote", () => {
  const noFlag = "Cụm đã đề nghị đủ số Cờ thi đua của năm nay";
  async function readForm() {
    await deps.nominate(2, "gia-lai", inCluster);
    const query = new URLSearchParams({ season: "nam-2022", body: "cluster" });
    return parsePage(await openSessionRoute(deps, aSignedInRequest(signedInAs("an-lam-dong"), { query }))).text;
  }

  it.each([1, 2])("says whether one of %i flags is left after the first was given", async (flags) => {
    await setFlags(flags);
    await awardFirstFlag();
    const text = await readForm();
    expect([text.includes(noFlag), text.includes("suất đó để trống")]).toEqual([flags === 1, flags === 1]);
  });

  it("says that none is left while a running vote holds the last", async () => {
    await setFlags(1);
    await deps.nominate(1, "kon-tum", inCluster);
    await deps.open(1);
    expect(await readForm()).toContain(noFlag);
  });
});

it("the board leads to the form that ends a nomination, also if several lack a flag", async () => {
  await setFlags(1);
  await awardFirstFlag();
  await deps.nominate(2, "gia-lai", inCluster);
  await deps.nominate(3, "dak-lak", inCluster);
  await sweepDeadlines(deps);
  const { links } = parsePage(await showDesk(deps, aSignedInRequest(signedInAs("desk"))));
  expect(links.filter(({ text }) => text.startsWith("Kết thúc vì hết suất"))).toMatchObject([
    { href: expect.stringMatching(/^\/desk\/nominations\/[\w-]+\/refuse/u) },
  ]);
});

it.each([2, 3])("a cluster of %i that can get no other member is told that it may meet", async (members) => {
  await setMembers(members);
  await load({ seasons: [{ ...sampleRegistry.seasons[0], closes: "2022-09-20" }] });
  const { id } = await deps.nominate(1, "lam-dong", inCluster);
  await sweepDeadlines(deps);

  const { text } = parsePage(await showDossier(deps, aSignedInRequest(signedInAs("desk"), { params: { id } })));
  expect(text).toContain("Nếu không thêm được thành viên, xin đề nghị cụm trưởng họp hội nghị");
});

it("a leader who cannot open the vote is not reported as silent", async () => {
  await setMembers(3);
  await load({ seasons: [{ ...sampleRegistry.seasons[0], closes: "2022-09-20" }] });
  const { id } = await deps.nominate(1, "lam-dong", inCluster);
  deps.setNow("2022-11-20T03:00:00.000Z");
  await sweepDeadlines(deps);
  expect((await deps.nominations.find(id))?.wait).toEqual({ voteObstacle: "recusals" });
});

it.each([2, 3])("the leader of a cluster of %i gets five working days once the vote is possible", async (members) => {
  await setMembers(members);
  await load({ seasons: [{ ...sampleRegistry.seasons[0], closes: "2022-09-20" }] });
  const { id } = await deps.nominate(1, "lam-dong", inCluster);
  deps.setNow("2022-11-21T03:00:00.000Z");
  await sweepDeadlines(deps);

  await setMembers(5);
  expect(await sweepAndRead()).toEqual(waiting);
  const { due, wait } = (await deps.nominations.find(id))!;
  expect([due, wait?.passedOn]).toEqual(["2022-11-28T16:59:59.999Z", undefined]);
});

it("a lifted hold ends the stall of an earlier vote, so that a later delay is the leader's", async () => {
  await load({ seasons: [{ ...sampleRegistry.seasons[0], closes: "2022-10-09" }] });
  const { id } = await deps.nominate(1, "kon-tum", inCluster);
  const atDesk = (request = {}) => aSignedInRequest(signedInAs("desk"), { params: { id }, ...request });
  const readPages = async () => (await sweepAndRead()).board + parsePage(await showDossier(deps, atDesk())).text;
  await deps.startVote(1, "cluster");
  deps.setNow("2022-10-17T03:00:00.000Z");
  await deps.steps.tally({ sessionId: anId("s", 1), round: 1 });
  await deps.steps.announce({ sessionId: anId("s", 1) });
  expect(await readPages()).toContain("Còn thiếu phiếu của thành viên");

  for (const act of ["act=freeze&kind=inspection&paper=CV21", "act=lift&outcome=nothing-found"]) {
    const form = new URLSearchParams(`${act}&shown=999&note=Theo thanh tra.`);
    await freezeNomination(deps, atDesk({ method: "POST", form }));
  }
  expect(await readPages()).not.toContain("Còn thiếu phiếu của thành viên");
  expect(await sweepAndRead()).toEqual(waiting);

  deps.setNow(addSeconds((await deps.nominations.find(id))!.due!, 3_600));
  expect((await sweepAndRead()).board).toContain("Cụm chưa mở phiên bỏ phiếu");
});
