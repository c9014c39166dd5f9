// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { dynamoMailRecords } from "#functions/adapters/dynamodb/messaging/dynamo-mail-records.ts";
import { buildPendingMailRecord } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { loadSeriousConcerns } from "#functions/votes/session/view/load-serious-concerns.ts";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { selectOutdatedNews } from "#functions/work/digest/outdated-news.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { stageRecordFor } from "#test/support/a-nomination.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";
import { agreeTo, voteFixture } from "./vote-fixture.ts";

const [firstId, repeatId] = [anId("s", 1), anId("s", 2)];
const repeatTitle = "Hội đồng bỏ phiếu lại";
/** A time in Vietnam on the meeting's day. */
const at = (time: string) => new Date(`2022-10-25T${time}:00+07:00`).toISOString();

let deps: Awaited<ReturnType<typeof voteFixture>>;
let restore: () => void;
let deputyId: string;

beforeAll(async () => {
  deps = await voteFixture({ councilMeets: "2022-10-25" });
  const route: Nomination["route"] = [
    { name: "council-vote", secondsToAnswer: 86_400 },
    { name: "decision", secondsToAnswer: 86_400 },
  ];
  await deps.nominate(1, "gia-lai", { award: "MERIT_CHAIR", route, holder: deskSeat });
  await deps.nominate(2, "kon-tum", { award: "MERIT_CHAIR", route, holder: deskSeat, ownerId: "htx-po-ko" });

  const hours = { opensDate: "2022-10-25", opensTime: "08:00", date: "2022-10-25", time: "11:30" };
  await deps.open(1, { ...hours, agenda: "Khai mạc\nBỏ phiếu" }, "council");
  await deps.steps.invite({ sessionId: firstId, round: 1, taskToken: "one" });

  const form = { step: "name", name: "Lê Thị Thay", position: "Phó Trưởng ban", email: "thay@vca.example" };
  await nameDeputyRoute(deps, aBallotRequest(deps.ballotToken("council-2"), form));
  deputyId = findDeputyInvitation().to.personId;
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const findDeputyInvitation = () => deps.mails.find(({ kind }) => kind === "deputy-asked")!;
const readSessionPage = async (personId = "desk") =>
  parsePage(await showSession(deps, aSignedInRequest(signedInAs(personId), { params: { id: firstId } })));

async function useFirstLink(personId: string, form?: Record<string, string>) {
  const [token = ""] = deps.mailedTokens("ballot", personId);
  return parsePage(await deps.ballotRoute(aBallotRequest(token, form)));
}

async function count(sessionId: string, time: string) {
  deps.setNow(at(time));
  await deps.steps.tally({ sessionId, round: 1 });
  await deps.steps.announce({ sessionId });
}

async function openRepeat(date = "2022-10-25") {
  deps.setNow(at("11:40"));
  await deps.open(2, { title: repeatTitle, date, time: "12:10" }, "council");
  await deps.steps.invite({ sessionId: repeatId, round: 1, taskToken: "two" });
}

async function withdrawFirstNominee() {
  const before = (await deps.nominations.find(anId("n", 1)))!;
  await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "withdrawn" }, events: [] });
}

it("invites a deputy to read ahead, with the agenda", () => {
  const { subject, text } = findDeputyInvitation();
  expect(subject).toContain("Mời đọc hồ sơ, bỏ phiếu thay ngày 25/10/2022");
  expect(text).toMatch(/ngay\stừ\sbây\sgiờ.+1\. Khai mạc.+2\. Bỏ phiếu/su);
});

it("marks on the early list whom the ballot will ask about separately", async () => {
  const session = await deps.loadSession(1);
  const concerns: Concern[][] = [[{ kind: "office", count: 1 }], [{ kind: "no-submission" }]];
  const candidates = session.candidates.map((one, index) => ({ ...one, concerns: concerns[index] }));
  const listed = await loadSeriousConcerns(deps, { ...session, candidates });
  expect([...listed]).toEqual([[anId("n", 1), concerns[0]]]);
});

it("advises the desk to extend a meeting that overruns, and links the form", async () => {
  deps.setNow(at("11:15"));
  const { text, links } = await readSessionPage();
  expect(text).toContain("Nếu cuộc họp còn thảo luận, xin gia hạn phiên ngay");
  expect(text).not.toContain("thư mời không tới nơi");
  expect(links).toContainEqual({ text: "Gia hạn phiên", href: routes.sessionExtend(firstId) });
});

describe("the warning that a meeting has closed without a ballot", () => {
  async function checkAt(time: string) {
    deps.setNow(at(time));
    await watchOperation(deps, { outages: [] });
    const { silentVotes } = await deps.operation.load();
    const mails = deps.mails.filter(({ subject }) => subject.includes("không có phiếu nào"));
    return { isOnBoard: silentVotes.length > 0, isEmailed: mails.length > 0 };
  }

  beforeEach(async () => {
    await checkAt("11:20");
    await count(firstId, "11:30");
  });

  it("is not sent once the repeat is open", async () => {
    await openRepeat();
    expect(await checkAt("11:41")).toEqual({ isOnBoard: false, isEmailed: false });
  });

  it("leaves the desk's board when the repeat opens", async () => {
    expect(await checkAt("11:35")).toEqual({ isOnBoard: true, isEmailed: true });
    await openRepeat();
    expect(await checkAt("11:41")).toMatchObject({ isOnBoard: false });
  });
});

it("tells the desk of the time that an outage has given the meeting", async () => {
  deps.setNow(at("14:00"));
  await deps.operation.update((status) => ({ ...status, outages: [{ from: at("11:25"), to: at("14:00") }] }));
  await deps.steps.tally({ sessionId: firstId, round: 1 });
  await deps.steps.invite({ sessionId: firstId, round: 1, taskToken: "again" });

  const subjects = deps.mails.filter(({ to }) => to.personId === "desk").map(({ subject }) => subject);
  expect(subjects).toEqual([expect.stringContaining("Hệ thống gián đoạn, phiên được gia hạn đến 16:35")]);
});

it("says that a ballot which comes just too late is not counted", async () => {
  deps.setNow(at("11:30"));
  const { headings, text } = await useFirstLink("council-1", { step: "cast", ...agreeTo(1, 2) });
  expect(headings[0]).toBe("Lá phiếu vừa gửi không được tính");
  expect(text).not.toContain("không làm thay đổi gì");
});

describe("after a vote without ballots", () => {
  const query = new URLSearchParams({ season: "nam-2022", body: "council" });
  const requestForm = (form?: URLSearchParams) =>
    openSessionRoute(deps, aSignedInRequest(signedInAs("desk"), { query, ...(form && { method: "POST", form }) }));

  beforeEach(() => count(firstId, "11:30"));

  it("proposes a repeat at once, for 30 minutes", async () => {
    deps.setNow(at("11:40"));
    const suggested = Object.fromEntries(fillServedForm(await requestForm()));
    expect(suggested).toMatchObject({ opensDate: "", opensTime: "", date: "25/10/2022", time: "12:10" });
  });

  it("says in the repeat's preview that a withdrawal has renumbered it", async () => {
    const preview = async () => parsePage(await requestForm(fillServedForm(await requestForm(), { step: "preview" })));
    expect((await preview()).text).not.toContain("số thứ tự mới");

    await withdrawFirstNominee();
    expect((await preview()).text).toContain("HTX kon-tum trước là số 2, nay là số 1");
  });

  it("stops advising a new vote once it is open", async () => {
    expect((await readSessionPage()).text).toContain("Xin mở phiên mới");
    await openRepeat();
    expect((await readSessionPage()).text).not.toContain("Xin mở phiên mới");
  });

  it("leads a member who has signed in to the repeat", async () => {
    await openRepeat();
    expect((await readSessionPage("council-1")).links.map(({ href }) => href)).toContain(routes.session(repeatId));
  });

  it("names the repeat on a member's old link, without the new ballot", async () => {
    await openRepeat();
    const { html, text, buttons } = await useFirstLink("council-1");
    expect(text).toMatch(new RegExp(`Đang bỏ phiếu lại.+${repeatTitle} ?Bỏ phiếu đến 12:10`, "u"));
    expect(buttons).toEqual([`Gửi lại thư mời cho tôi – ${repeatTitle}`]);
    expect(html).not.toContain(deps.ballotToken("council-1"));
  });

  it("emails her the repeat's invitation again", async () => {
    await openRepeat();
    const before = deps.mails.length;
    await useFirstLink("council-1", { step: "invitation", session: repeatId });
    expect(deps.mails.slice(before)).toMatchObject([{ to: { personId: "council-1" }, link: { subjectId: repeatId } }]);
  });

  it("tells a deputy that she must be named again, and sends nothing for her", async () => {
    await openRepeat();
    const before = deps.mails.length;
    const { text, buttons } = await useFirstLink(deputyId, { step: "invitation", session: repeatId });
    expect(text).toMatch(new RegExp(`cử ông/bà một lần nữa.+${repeatTitle}`, "u"));
    expect([buttons, deps.mails.slice(before)]).toEqual([[], []]);
  });
});

describe("the held emails that a vote had no result", () => {
  /** Does what the workflow of a chosen nomination does. */
  async function moveToDecision(id: string) {
    const before = (await deps.nominations.find(id))!;
    const after = { ...before, current: 1, visit: before.visit + 1, holder: signingSeat, since: deps.clock.now() };
    await deps.nominations.save({ before, after, events: [], stage: stageRecordFor(after, "signature") });
  }

  /** Returns the subjects that the next daily email keeps, for a member, a deputy and a unit's officer. */
  function listTold() {
    const deputy = { person: { id: deputyId, name: "Lê Thị Thay", email: "thay@vca.example" }, seats: [] };
    const told = [signedInAs("council-1"), deputy, signedInAs("hoa")].map(async (viewer) => {
      // The fake mailer sends at once what is not queued with a dossier.
      const sent = deps.mails.filter(({ to, mayWait }) => mayWait && to.personId === viewer.person.id);
      const held = [
        ...sent.map((mail) => buildPendingMailRecord(mail, at("11:30"))),
        ...(await dynamoMailRecords(dynamoWorkTable(localConfig.tables.work)).listHeldForDailyDigest(viewer.person.id)),
      ];
      const outdated = await selectOutdatedNews(deps, viewer, held);
      return held.filter((one) => !outdated.includes(one)).filter(({ subject }) => /chưa có kết quả/u.test(subject));
    });
    return Promise.all(told).then((all) => all.map(({ length }) => length));
  }

  beforeEach(async () => {
    await withdrawFirstNominee();
    await count(firstId, "11:30");
  });

  it.each([
    ["are dropped while the meeting repeats the vote", "2022-10-25", [0, 0, 0]],
    ["stay while a repeat of several days is open", "2022-10-28", [1, 1, 1]],
  ])("%s", async (_case, closingDay, told) => {
    await openRepeat(closingDay);
    expect(await listTold()).toEqual(told);
  });

  it("stay if the repeat has none either", async () => {
    await openRepeat();
    await count(repeatId, "12:10");
    expect(await listTold()).toEqual([2, 1, 2]);
  });

  it("are dropped once the repeat has decided", async () => {
    await openRepeat();
    for (const number of [1, 2, 3, 4, 5]) await deps.cast(`council-${number}`, agreeTo(2));
    await count(repeatId, "11:50");
    await moveToDecision(anId("n", 2));
    expect(await listTold()).toEqual([0, 0, 0]);
  });
});
