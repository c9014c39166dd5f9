// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { sendReminders } from "#functions/desk/actions/remind.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { refreshQueuedMail } from "#functions/jobs/email/refresh-queued-mail.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { escalateRevision } from "#functions/nomination-steps/escalate-revision.handler.ts";
import { resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { groupNominations } from "#functions/nominations/list/nomination-groups.rules.ts";
import { isRefusable } from "#functions/nominations/stages/desk-actions.rules.ts";
import { regulationLogFacts } from "#functions/registry/vote-regulations/regulation.rules.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { endOfDay } from "#schemas/values/dates.ts";
import { workingDayStart } from "#schemas/values/working-days.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { agreeTo } from "#test/functions/votes/vote-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
  await setFlags(1);
});
afterEach(() => deps.close());

const id = anId("n", 2);
const noPlace = "Đã hết suất, không cần bổ sung";
/** Fifteen working days after the return's deadline of 20 October. */
const lapsesAt = "2022-11-10T16:59:59.999Z";

const pastCluster = (["cluster-vote", "council-vote"] as const).map((name) => ({ name, secondsToAnswer: 86_400 }));

const setFlags = (flagsPerCluster: number) =>
  deps.importRegistryFile(RegistryFile.parse({ seasons: [{ ...sampleRegistry.seasons[0], flagsPerCluster }] }));
const listMails = () => deps.mails.filter(({ to, text }) => to.personId === "hoa" && text.includes("HTX Số 2"));
const readBoard = async () => parsePage(await showDesk(deps, aSignedInRequest(signedInAs("desk")))).text;
const readDossier = async (who: string) =>
  parsePage(await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } }))).text;

const returnDossier = (overrides: Partial<Nomination> = {}) =>
  deps.waitAt(2, "province-review", {
    state: "returned",
    holder: { role: "officer", organisationId: "htx-po-ko" },
    returnReasons: [{ reason: "Thiếu số liệu." }],
    ...overrides,
  });

async function openVote() {
  await deps.nominate(1, "gia-lai", { clusterId: "tay-nguyen" });
  await deps.startVote(1, "cluster");
}

async function awardFlag() {
  const sessionId = anId("s", 1);
  await openVote();
  for (const voter of ["kon-tum", "dak-lak", "dak-nong", "lam-dong"]) await deps.cast(`an-${voter}`, agreeTo(1));
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
  const before = (await deps.nominations.find(anId("n", 1)))!;
  await deps.nominations.save({
    before,
    after: { ...before, route: pastCluster, current: 1, state: "closed", ending: "decided", holder: undefined },
    events: [],
  });
}

async function sweepOn(day: string) {
  deps.setNow(`2022-${day}T03:00:00.000Z`);
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
  return (await deps.nominations.find(id))!;
}

async function losePlace(overrides: Partial<Nomination> = {}) {
  await awardFlag();
  await returnDossier(overrides);
  return sweepOn("10-11");
}

it("sends one email, which names the day of the lapse, and no reminder", async () => {
  await losePlace();
  for (const day of ["10-19", "10-21", "11-03", "11-09"]) await sweepOn(day);
  expect(listMails()).toMatchObject([{ kind: "no-place", text: expect.stringContaining("10/11/2022") }]);
});

it("names the unit's last day instead, if that comes first", async () => {
  const unit = await deps.registry.findOrganisation("htx-po-ko");
  await deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...unit, until: "2022-10-31" }] }));

  await losePlace();

  expect(listMails()).toMatchObject([{ kind: "no-place", text: expect.stringContaining("31/10/2022") }]);
});

it("reminds of a flag's draft only while its cluster has a flag left", async () => {
  await awardFlag();
  const season = (await deps.registry.findSeason("nam-2022"))!;
  const nominee = { kind: "collective", name: "HTX Số 2", organisationId: "htx-po-ko" } as const;
  await deps.nominations.save({ after: aDraft({ id, nominee }), events: [] });
  const lastDays = workingDayStart(endOfDay(season.closes), -1).slice(5, 10);

  await sweepOn(lastDays);
  expect(listMails()).toEqual([]);

  await setFlags(2);
  await sweepOn(lastDays);
  expect(listMails()).toHaveLength(1);
});

it("demands no correction on the officer's pages", async () => {
  const nomination = await losePlace();
  expect(await deps.rows("hoa")).toContain(`${noPlace}: HTX Số 2`);
  expect(groupNominations([nomination]).toDo).toEqual([]);
  const dossier = await readDossier("hoa");
  expect(dossier).toContain(noPlace);
  expect(dossier).not.toContain("Đến lượt ông/bà");
  expect(dossier).not.toContain("Không còn suất nào");
});

it("ends the stall of a dossier that was already late", async () => {
  await setFlags(2);
  await losePlace();
  await sweepOn("10-25");
  expect(await readBoard()).not.toContain("Không có nơi nào quá hạn hay vướng mắc");

  await setFlags(1);
  expect(await sweepOn("10-26")).toMatchObject({ due: lapsesAt });
  expect(await readBoard()).toContain("Đã hết suất");
  expect(await readBoard()).toContain("Không có nơi nào quá hạn hay vướng mắc");
});

it("lets the desk neither remind nor refuse", async () => {
  const nomination = await losePlace();
  expect(await sendReminders(deps, [nomination], signedInAs("desk").seats[0]!)).toMatchObject({ count: 0 });
  expect(isRefusable(nomination)).toBe(false);
});

it("lapses on the named day, without a missed deadline", async () => {
  const { visit } = await losePlace();
  deps.setNow("2022-10-20T17:00:00.000Z");
  expect(await escalateRevision(deps, { nominationId: id, visit })).toMatchObject({ outcome: "waiting" });
  deps.setNow("2022-11-10T17:00:00.000Z");
  expect(await escalateRevision(deps, { nominationId: id, visit })).toEqual({ outcome: "lapsed" });
  expect(await deps.nominations.listEvents(id)).toMatchObject([{ kind: "lapsed" }]);
});

async function readAfterLapse() {
  await closeNomination(deps, { nominationId: id, outcome: { outcome: "lapsed" } });
  const { subject, text } = listMails().at(-1)!;
  return [`${subject} ${text.replaceAll("\n", " ")}`, await readDossier("hoa"), (await deps.home("hoa")).text];
}

it.each([
  ["a returned dossier", () => losePlace()],
  ["a dossier that awaited its vote", () => deps.waitAt(2, "cluster-vote", { wait: { voteObstacle: "places" } })],
])("says that %s lapsed without a place, blames nobody and invites no new nomination", async (_, store) => {
  await store();
  for (const text of await readAfterLapse()) {
    expect(text).toContain("vì hết suất");
    expect(text).not.toMatch(/nộp lại kịp|quá hạn|có thể lập đề nghị mới/u);
  }
});

it("gives the usual reason for a lapse after a place was added", async () => {
  await losePlace();
  await setFlags(2);
  await sweepOn("10-12");
  const [mail, page] = await readAfterLapse();
  for (const text of [mail, page]) expect(text).toContain("không được nộp lại kịp");
});

it("gives a fresh deadline with reminders once a place is added", async () => {
  const { visit } = await losePlace();
  await setFlags(2);
  expect(await sweepOn("11-09")).toMatchObject({ due: "2022-11-23T16:59:59.999Z" });
  expect(await deps.rows("hoa")).toContain("Bổ sung và nộp lại: HTX Số 2");

  await sweepOn("11-22");
  expect(await escalateRevision(deps, { nominationId: id, visit })).toMatchObject({ outcome: "waiting" });
  expect(listMails().map(({ kind }) => kind)).toEqual(["no-place", "place-added", "daily"]);
});

it("does not lapse if a place is added after the last sweep of its last day", async () => {
  const { visit } = await losePlace();
  await setFlags(2);
  deps.setNow("2022-11-10T17:00:00.000Z");
  expect(await escalateRevision(deps, { nominationId: id, visit })).toMatchObject({ outcome: "waiting" });
  expect(await sweepOn("11-11")).toMatchObject({ due: "2022-11-25T16:59:59.999Z" });
});

it("does not show the revision's deadlines in the moment after a resubmission", async () => {
  const before = await losePlace();
  expect(await readDossier("desk")).toContain("Hạn ban đầu");

  deps.setNow("2022-10-12T03:00:00.000Z");
  await deps.nominations.save({ before, after: { ...before, state: "in-stage", since: deps.clock.now() }, events: [] });
  expect(await readDossier("desk")).not.toContain("Hạn ban đầu");
});

it.each([
  ["htx-po-ko", true],
  ["lm-kon-tum", false],
])("with only an alliance's place left, marks the dossier of %s: %s", async (organisationId, isMarked) => {
  const changes = { placesByKind: { alliance: 1, cooperative: 1 } };
  const regulation: VoteRegulation = {
    id: "theo-loai",
    issuer: "Liên minh HTX Việt Nam",
    note: "Mẫu",
    number: "5/QĐ-LMHTXVN",
    from: "2022-10-05",
    bodies: ["cluster"],
    awards: ["FLAG_VCA"],
    changes,
  };
  await deps.registry.saveRegulation(regulation, { actor: { kind: "system" }, facts: regulationLogFacts(regulation) });
  await setFlags(2);

  const nominee = { kind: "collective", name: "HTX Số 2", organisationId } as const;
  expect(lacksPlace(await losePlace({ nominee }))).toBe(isMarked);
});

it("keeps the mark after a hold, which moves the last day", async () => {
  const marked = await losePlace();
  const stage = await deps.nominations.findStage(id, marked.visit);
  const after = resumeAfterHold({ ...marked, objected: deps.clock.now() }, marked, stage, "2022-10-12T03:00:00.000Z");
  expect([lacksPlace(after), after.due]).toEqual([true, "2022-11-11T16:59:59.999Z"]);
});

it("drops a delayed email that is no longer true", async () => {
  await losePlace();
  await setFlags(2);
  await sweepOn("10-12");
  const refreshed = await Promise.all(listMails().map((mail) => refreshQueuedMail(deps, mail)));
  expect(refreshed).toMatchObject([undefined, { kind: "place-added" }]);
});

it("does not count the place of a vote that is still open", async () => {
  await openVote();
  await returnDossier();
  expect(lacksPlace(await sweepOn("10-11"))).toBe(false);
});

it.each<[string, Partial<Nomination>]>([
  ["is on hold", { objected: "2022-10-10T01:00:00.000Z" }],
  ["needs no place", { award: "MERIT_CHAIR" }],
  ["has won its place", { route: pastCluster, current: 1 }],
])("does not mark a dossier that %s", async (_, overrides) => {
  expect(lacksPlace(await losePlace(overrides))).toBe(false);
});
