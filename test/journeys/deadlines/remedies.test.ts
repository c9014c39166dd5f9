// @module-tag long

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { postsTo, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, findEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { nominate } from "../provinces/province-steps.ts";
import { giaLaiSeason, loadProvincialSeason } from "../provinces/provincial-season.ts";
import type { TestNomination } from "../support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "../support/http-helpers.ts";
import { type RemedyScene, startRemedyScene, expectReturn } from "./remedy-steps.ts";

const { administrator, desk, chairman, council, voters, reviewerIn } = demoUsers;
const reviewer = reviewerIn["Gia Lai"];
const giaLai = "lien-minh-htx-gia-lai";
const reason = "Để hồ sơ được xử lý.";
const newcomer = { name: "Trần Thị Mới", email: "moi@lmhtx.example", reason };
const toKonTum = { to: "reviewer@lien-minh-htx-kon-tum", reason };
const reassign = "Chuyển nơi khác thẩm định";

let scene: RemedyScene;
beforeEach(async () => {
  scene = await startRemedyScene();
});
afterEach(() => scene[Symbol.asyncDispose]());

const submitTwo = async () =>
  [await scene.submit({ person: "Siu Thứ Nhất" }), await scene.submit({ person: "Kpă Thứ Hai" })] as const;

async function expectStall(nomination: TestNomination, heading: string) {
  for (const viewer of [administrator, desk]) expect((await scene.read(viewer, nomination)).heading).toContain(heading);
}

async function expectAdviceOnly(nomination: TestNomination, advice: string) {
  expect(await scene.read(desk, nomination)).toMatchObject({ label: undefined, text: expect.stringContaining(advice) });
}

async function pressReassign(viewer: string, nomination: TestNomination) {
  await scene.remedy(viewer, nomination, reassign, toKonTum);
  await scene.pass(24);
  await scene.review(reviewerIn["Kon Tum"], nomination);
}

const giveOfficerSeatToReviewer = () =>
  scene.invoke("LoadRegistry", {
    roles: [{ role: "officer", organisationId: "htx-nam-yang", personId: "p-duyet-gia-lai", from: "2021-01-01" }],
  });

describe("a review", () => {
  it("vacant: the desk reassigns it, and the administrator appoints a reviewer", async () => {
    await scene.endSeats("reviewer", giaLai);
    const [first, second] = await submitTwo();
    await expectStall(first, "chưa có ai phụ trách");
    await pressReassign(desk, first);
    await scene.remedy(administrator, second, "Ghi người phụ trách", newcomer);
    await scene.review(newcomer.email, second);
  });

  it("recused: either reassigns it", async () => {
    await giveOfficerSeatToReviewer();
    const [first, second] = await submitTwo();
    await expectStall(first, "không được tự thẩm định");
    await pressReassign(desk, first);
    await pressReassign(administrator, second);
  });

  it("unreached: the desk reassigns it, and the administrator corrects the address", async () => {
    await scene.spoilAddresses(reviewer);
    const [first, second] = await submitTwo();
    await scene.pass(1);
    await expectStall(first, "Thư chưa tới");
    await pressReassign(desk, first);
    await scene.remedy(administrator, second, "Sửa địa chỉ thư", { email: newcomer.email, reason });
    expect((await scene.read(administrator, second)).heading).toBe("Chờ ý kiến thẩm định");
    await scene.review(newcomer.email, second);
  });

  async function remindAndReview(viewer: string, nomination: TestNomination) {
    await scene.press(viewer, nomination, "Nhắc lại");
    expect((await fetchEmailsTo(scene.url, reviewer))[0]?.subject).toMatch(/^Nhắc/u);
    await scene.review(reviewer, nomination);
  }

  it("overdue: either reminds the reviewer", async () => {
    const [first, second] = await submitTwo();
    await scene.pass(8 * 24);
    await expectStall(first, "Tỉnh chưa thẩm định");
    await remindAndReview(desk, first);
    await scene.pass(24);
    await remindAndReview(administrator, second);
  });

  it("asked and begun: the heading names an office whose email bounced, and either reminds", async () => {
    const [asked, begun] = await submitTwo();
    const ask = async ({ name }: TestNomination, fields: Record<string, string>) => {
      const url = await waitForReviewUrl(scene.url, reviewer, name);
      await postForm(`${url}/questions`, { ...fields, question: "Đơn vị còn nợ thuế không?" });
    };
    await ask(asked, { whom: "office", office: "Chi cục Thuế", email: "bounce@thue.example", until: scene.day(9) });
    await ask(begun, {});
    await scene.pass(1);
    await expectStall(asked, "Thư chưa tới Chi cục Thuế");
    await expectStall(begun, "Đang chờ đơn vị trả lời");
    await remindAndReview(desk, asked);
    const { browser } = await scene.read(begun.officer, begun);
    const path = `/nominations/${begun.id}/questions`;
    await browser.send(await browser.open(path), postsTo(path), { "answer-1": "Không còn nợ." });
    await scene.pass(3 * 24);
    await expectStall(begun, "Đang làm dở");
    await remindAndReview(administrator, begun);
  });
});

describe("a signature", () => {
  async function reachChairman() {
    const nomination = await scene.submit({ person: "Siu Chờ Ký" });
    await scene.review(reviewer, nomination);
    await scene.review(desk, nomination);
    await draftDecision(scene.url, desk, "dot-xuat-2022", "MERIT_CHAIR");
    await scene.pass(1);
    return nomination;
  }

  async function sign(address: string, nomination: TestNomination) {
    await signByMail(scene.url, address, "");
    await scene.settled();
    expect(await scene.findRecord(nomination)).toMatchObject({ ending: "decided" });
  }

  it("overdue without a reminder left: a stand-in from tomorrow is approved, and signs tomorrow", async () => {
    const nomination = await reachChairman();
    await scene.pass(21 * 24);
    await expectStall(nomination, "Chủ tịch chưa ký");
    await expectAdviceOnly(nomination, "Người quản trị danh bạ cử được người ký thay");
    const dates = { from: scene.day(1), until: scene.day(9) };
    await scene.remedy(administrator, nomination, "Cử người làm thay", { ...newcomer, ...dates });
    await scene.pass(1);
    const awaited = /đang chờ người thứ hai đồng ý: .*Phạm Văn Nhất/u;
    for (const viewer of [administrator, desk]) {
      const { browser, label, text } = await scene.read(viewer, nomination);
      expect([label, text.includes("cử được người ký thay")]).toEqual([undefined, false]);
      expect(text).toMatch(awaited);
      expect((await browser.open("/desk")).text).toMatch(awaited);
    }
    await scene.approve();
    expect(await findEmailedLink(scene.url, newcomer.email, "sign", "")).toBeUndefined();
    await scene.pass(24);
    await sign(newcomer.email, nomination);
  });

  it("unreached: the corrected address gets the request", async () => {
    await scene.spoilAddresses(chairman);
    const nomination = await reachChairman();
    await expectStall(nomination, "Thư chưa tới");
    await expectAdviceOnly(nomination, "Người quản trị danh bạ sửa được địa chỉ thư");
    await scene.remedy(administrator, nomination, "Sửa địa chỉ thư", { email: newcomer.email, reason });
    await scene.approve();
    expect((await scene.read(desk, nomination)).heading).toBe("Chờ ký quyết định");
    await sign(newcomer.email, nomination);
  });

  it("vacant: the administrator appoints a chairman", async () => {
    await scene.endSeats("chairman");
    const nomination = await reachChairman();
    await scene.pass(24);
    const told = (await fetchEmailsTo(scene.url, administrator)).filter(({ text }) => text.includes(nomination.id));
    expect(told.map(({ subject }) => subject)).toEqual([expect.stringContaining("Hồ sơ vướng")]);
    await expectStall(nomination, "chưa có ai phụ trách");
    await expectAdviceOnly(nomination, "Người quản trị danh bạ ghi được người phụ trách");
    await scene.remedy(administrator, nomination, "Ghi người phụ trách", newcomer);
    await scene.approve();
    await sign(newcomer.email, nomination);
  });
});

describe("a cluster's vote", () => {
  const season = "co-thi-dua-2022";
  const title = "Bình xét của cụm";
  const alliances = ["gia-lai", "kon-tum", "dak-lak", "dak-nong", "lam-dong"].map((name) => `lien-minh-htx-${name}`);
  const setMembers = (members: readonly string[]) =>
    scene.invoke("LoadRegistry", {
      clusters: [{ id: "tay-nguyen", name: "Cụm Tây Nguyên", year: 2022, members, leader: members[0] }],
    });

  async function reachCluster(nominee = "htx-nam-yang", itsReviewer: string = reviewer) {
    const nomination = await scene.submit({ nominee, season, award: "FLAG_VCA" });
    await scene.review(itsReviewer, nomination);
    await scene.pass(1);
    return nomination;
  }

  async function openVote({ name }: TestNomination, sessionTitle = title) {
    const plan = { season, title: sessionTitle, opener: voters["Gia Lai"], note: "", candidates: [name] };
    await openSession(scene.url, { ...plan, body: "cluster", date: scene.day(3), time: "17:00" });
    await scene.settled();
  }

  /** The nominee's own alliance does not vote. */
  async function win(nomination: TestNomination, addresses: readonly string[], name = title) {
    await openVote(nomination, name);
    for (const address of addresses) await castByMail(scene.url, address, name, () => "agree");
    await scene.pass(4 * 24);
    expect(await scene.findRecord(nomination)).toMatchObject({ current: 2 });
  }
  const others = Object.values(voters).slice(1);

  it("no-cluster: either is led to the clusters, and the desk assigns one", async () => {
    await setMembers(alliances.slice(1));
    const nomination = await reachCluster();
    await expectStall(nomination, "chưa thuộc cụm thi đua nào");
    await scene.press(administrator, nomination, "Xếp cụm");
    const { browser, page } = await scene.press(desk, nomination, "Xếp cụm");
    const { href } = page.links.find(({ text }) => text === "Cụm Tây Nguyên")!;
    const saved = await browser.send(await browser.open(href), ({ action }) => action === href, {
      members: alliances,
      leader: giaLai,
    });
    expectReturn(saved, nomination);
    await scene.pass(1);
    await win(nomination, others);
  });

  it("voters: the page counts the missing, and offers a member's voter before another member", async () => {
    await scene.endSeats("cluster-voter", ...alliances.slice(2));
    const nomination = await reachCluster();
    await expectStall(nomination, "để bỏ phiếu kín, còn thiếu 1 người");
    await expectAdviceOnly(nomination, "Người quản trị danh bạ ghi thêm được người bỏ phiếu");
    const added = ["mot", "hai"].map((name) => ({ name: `Lê Văn ${name}`, email: `${name}@lmhtx.example`, reason }));
    for (const person of added) {
      await scene.remedy(administrator, nomination, "Ghi thêm người bỏ phiếu", person);
      await scene.approve();
      await scene.pass(1);
    }
    await win(nomination, [voters["Kon Tum"], ...added.map(({ email }) => email)]);
  });

  it("recusals: a cluster whose members all have a voter gets another member", async () => {
    await setMembers(alliances.slice(0, 3));
    const nomination = await reachCluster();
    await expectStall(nomination, "không đủ thành viên được bỏ phiếu");
    await scene.press(administrator, nomination, "Thêm thành viên cho cụm");
    await scene.remedy(desk, nomination, "Thêm thành viên cho cụm", { members: alliances });
    await scene.pass(1);
    await win(nomination, others);
  });

  async function holdConference({ id }: TestNomination, attendees: readonly string[]) {
    const leader = await signedInBrowser(scene.url, voters["Gia Lai"]);
    const task = (await leader.open("/")).links.find(({ text }) => text.startsWith("Ghi kết quả hội nghị"))!;
    const result = { date: scene.day(0), consent: "yes", attendees, [`rank-${id}`]: "2", [`agree-${id}`]: "2" };
    const draft = await leader.send(await leader.open(task.href), ({ fields }) => fields.has("date"), result);
    const upload = draft.forms.find(({ multipart }) => multipart)!;
    await leader.upload(upload, await createSampleScan("bien-ban-hoi-nghi"));
    await scene.settled();
    await leader.send(await leader.open(draft.url), ({ fields }) => fields.has("act"));
    await scene.settled();
  }

  it("conference: the desk asks the leader of a cluster that has shrunk since its vote", async () => {
    await win(await reachCluster(), others);
    await setMembers(alliances.slice(0, 3));
    const nomination = await reachCluster("htx-cong-bang-po-ko", reviewerIn["Kon Tum"]);
    await scene.changeSeason(season, { closes: scene.day(0) });
    await scene.pass(2 * 24);
    await expectStall(nomination, "cần bình xét tại hội nghị");
    expect((await scene.read(desk, nomination)).text).toContain("Xin đề nghị cụm trưởng họp hội nghị");

    await scene.press(desk, nomination, "Nhắc lại");
    expect((await fetchEmailsTo(scene.url, voters["Gia Lai"]))[0]?.text).toContain("/meetings/new");
    await holdConference(nomination, alliances.slice(0, 3));

    const { browser, page } = await scene.press(desk, nomination, "Xem kết quả họp và biên bản");
    const confirmed = await browser.send(page, ({ fields }) => fields.get("act") === "confirm", { checked: "yes" });
    expectReturn(confirmed, nomination);
    await scene.settled();
    expect(await scene.findRecord(nomination)).toMatchObject({ current: 2 });
  });

  it("places: the desk ends a dossier that comes after the last flag", async () => {
    await scene.changeSeason(season, { flagsPerCluster: 1 });
    await win(await reachCluster(), others);
    const late = await reachCluster("htx-cong-bang-po-ko", reviewerIn["Kon Tum"]);
    await expectStall(late, "không còn suất cờ");
    await scene.press(administrator, late, "Kết thúc vì hết suất");
    await scene.remedy(desk, late, "Kết thúc vì hết suất", { reason });
    expect(await scene.findRecord(late)).toMatchObject({ state: "closed" });
  });

  it("undecided during intake: the page says that the next session can wait", async () => {
    const nomination = await reachCluster();
    await openVote(nomination);
    await scene.pass(7 * 24);
    await expectStall(nomination, "chưa quyết định gì");
    await expectAdviceOnly(nomination, "Phiên mới có thể chờ đến khi đợt xét hết hạn nhận hồ sơ");
    await win(nomination, others, "Bình xét lại");
  });
});

describe("the council's vote", () => {
  const season = "bang-khen-2022";
  const openVote = async ({ name }: TestNomination, title: string) => {
    const plan = { season, title, opener: desk, note: "", candidates: [name] };
    await openSession(scene.url, { ...plan, body: "council", date: scene.day(3), time: "17:00" });
    await scene.pass(1);
  };

  async function reachCouncil() {
    const nomination = await scene.submit({ season, person: "Siu Hội Đồng" });
    await scene.review(reviewer, nomination);
    await scene.review(desk, nomination);
    return nomination;
  }

  async function win(nomination: TestNomination, addresses: readonly string[], title: string) {
    for (const address of addresses) await castByMail(scene.url, address, title, () => "agree");
    await scene.pass(14 * 24);
    expect(await scene.findRecord(nomination)).toMatchObject({ current: 3 });
  }

  it("short: the administrator corrects an address, and the desk can only extend", async () => {
    // The quorum is eight of eleven.
    await scene.spoilAddresses(...council.slice(7));
    const nomination = await reachCouncil();
    await openVote(nomination, "Phiên thứ nhất");
    await expectStall(nomination, "sẽ thiếu người");
    await scene.remedy(desk, nomination, "Gia hạn phiên bỏ phiếu", {});
    await scene.remedy(administrator, nomination, "Sửa địa chỉ thư", { email: newcomer.email, reason });
    await scene.approve();
    await win(nomination, [...council.slice(0, 7), newcomer.email], "Phiên thứ nhất");
  });

  it("undecided: either is led to the form of another session", async () => {
    const nomination = await reachCouncil();
    await openVote(nomination, "Phiên thứ nhất");
    await scene.pass(7 * 24);
    await expectStall(nomination, "chưa quyết định gì");
    for (const viewer of [administrator, desk]) {
      const { page } = await scene.press(viewer, nomination, "Mở phiên mới");
      expect(page.forms.flatMap(({ fields }) => fields.getAll("nominations"))).toEqual([nomination.id]);
    }
    await openVote(nomination, "Phiên thứ hai");
    await win(nomination, council, "Phiên thứ hai");
  });
});

describe("a province's own dossier", () => {
  const own = { season: giaLaiSeason.id, award: "MERIT_PROVINCE", person: "Siu Của Tỉnh" } as const;
  beforeEach(() => loadProvincialSeason(scene));

  it("overdue with a silent reviewer: another is appointed", async () => {
    const nomination = await scene.submit(own);
    await scene.pass(14 * 24);
    await expectStall(nomination, "Tỉnh chưa thẩm định");
    await expectAdviceOnly(nomination, "xin gọi điện");
    await scene.remedy(administrator, nomination, "Ghi thêm người thẩm định", newcomer);
    await scene.review(newcomer.email, nomination);
  });

  it("recused without a desk: no reassignment is offered, and another reviewer is appointed", async () => {
    const nomination = await scene.submit(own);
    expect((await scene.read(administrator, nomination)).text).toContain(reassign);
    await scene.endSeats("desk");
    expect((await scene.read(administrator, nomination)).text).not.toContain(reassign);
    await giveOfficerSeatToReviewer();
    await scene.pass(1);
    expect((await scene.read(administrator, nomination)).text).not.toContain(reassign);
    await scene.remedy(administrator, nomination, "Ghi thêm người thẩm định", newcomer);
    await scene.review(newcomer.email, nomination);
  });

  it("without a bloc: the heading says so, and the reminder leads to the blocs", async () => {
    const name = "Nam Yang";
    const id = await nominate(scene, { name, season: own.season, award: "FLAG_PROVINCE" }, "appraised");
    const nomination = { id, name, officer: "" };
    await expectStall(nomination, "chưa thuộc khối thi đua nào");
    await scene.press(administrator, nomination, "Nhắc lại");
    expect((await fetchEmailsTo(scene.url, reviewer))[0]?.text).toContain("/blocs");
  });
});
