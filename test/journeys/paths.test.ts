// @module-tag long

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { signedInBrowser, type Form } from "#infra/scenarios/demo/browser.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination, type TestNomination } from "./support/create-nomination.ts";
import { postForm, waitForReviewUrl } from "./support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "./support/season-host.ts";

const day = 86_400_000;
const reviewer = demoUsers.reviewerIn["Gia Lai"];
let season: SeasonHost;

beforeAll(async () => {
  season = await startSeasonHost();
});
afterAll(() => season[Symbol.asyncDispose]());

const linkOf = (address: string, { name }: TestNomination) => waitForReviewUrl(season.url, address, name);
const answer = async (address: string, about: TestNomination, fields: Record<string, string>) => {
  const { status } = await postForm(await linkOf(address, about), fields);
  expect(status).toBe(303);
  await season.settled();
};
const eventKinds = async ({ id }: TestNomination) =>
  (await season.partition(`NOMINATION#${id}`))
    .filter(({ SK }) => SK.startsWith("EVENT#"))
    .map(({ kind }) => kind)
    .filter((kind) => kind !== "file-accepted" && kind !== "described");
const recordOf = async ({ id }: TestNomination) =>
  (await season.partition(`NOMINATION#${id}`)).find(({ SK }) => SK === "NOMINATION");
const officerPageText = async ({ id, officer }: TestNomination) =>
  (await (await signedInBrowser(season.url, officer)).open(`/nominations/${id}`)).text;
const postsTo = (path: string) => (form: Form) => new URL(form.action).pathname === path;
const mailsAbout = async ({ officer }: TestNomination, containing: string) =>
  (await fetchEmailsTo(season.url, officer))
    .map(({ text }) => text.replaceAll(/\s+/g, " "))
    .filter((text) => text.includes(containing));
const withdraw = async ({ id, officer }: TestNomination) => {
  const owner = await signedInBrowser(season.url, officer);
  const path = `/nominations/${id}/withdraw`;
  const done = await owner.send(await owner.open(path), postsTo(path));
  expect(done.status).toBe(200);
  await season.settled();
};
const returnAnswer = {
  answer: "return",
  "fix-minutes": "yes",
  "why-minutes": "Thiếu chữ ký thư ký.",
};

describe("an ad hoc nomination", () => {
  it("passes province, desk and chairman after being returned and resubmitted", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Siu Đi Thẳng" });
    await answer(reviewer, nomination, returnAnswer);
    expect(await officerPageText(nomination)).toContain("Thiếu chữ ký thư ký.");
    const returned = (await fetchEmailsTo(season.url, nomination.officer)).find(({ text }) =>
      text.includes("Thiếu chữ ký thư ký."),
    );
    expect(returned?.text).toContain(`${season.url}/nominations/${nomination.id}`);
    await submitNomination(season.url, nomination.id, nomination.officer, "again");
    await season.settled();
    await answer(reviewer, nomination, { answer: "approve" });
    await answer(demoUsers.desk, nomination, { answer: "approve", score: "91" });
    await draftDecision(season.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
    await season.settled();
    await signByMail(season.url, demoUsers.chairman, "Bằng khen");
    await season.settled();
    expect(await eventKinds(nomination)).toEqual([
      "drafted",
      "submitted",
      "stage-opened",
      "returned",
      "resubmitted",
      "stage-opened",
      "stage-approved",
      "stage-opened",
      "stage-approved",
      "stage-opened",
      "decision-drafted",
      "signed",
      "decided",
      "closed",
    ]);
    expect(await recordOf(nomination)).toMatchObject({ ending: "decided", appraisedScore: 91 });
  });

  it("closes on rejection and shows the officer the reason", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Ksor Từ Chối" });
    const reason = "Đang có đơn khiếu nại chưa giải quyết xong.";
    await answer(reviewer, nomination, { answer: "reject", reason });
    expect(await recordOf(nomination)).toMatchObject({ state: "closed", ending: "rejected" });
    expect(await officerPageText(nomination)).toContain(reason);
    await season.advanceTime(day);
    expect((await mailsAbout(nomination, reason)).join(" ")).toContain(nomination.name);
  });

  it.each([
    ["in review", (_one: TestNomination) => Promise.resolve()],
    ["while returned", (nomination: TestNomination) => answer(reviewer, nomination, returnAnswer)],
  ])("can be withdrawn %s, which ends its workflow", async (when, first) => {
    const nomination = await createSubmittedNomination(season, { person: `Nay Rút ${when}` });
    await first(nomination);
    await withdraw(nomination);
    expect(await recordOf(nomination)).toMatchObject({ state: "closed", ending: "withdrawn" });
    const run = season.executions().find(({ name }) => name === nomination.id);
    expect(run?.status).toBe("SUCCEEDED");
    expect((await eventKinds(nomination)).slice(-2)).toEqual(["withdrawn", "closed"]);
    await expectAlreadyWithdrawn(nomination);
  });

  const expectAlreadyWithdrawn = async ({ id, officer }: TestNomination) => {
    const page = await (await signedInBrowser(season.url, officer)).open(`/nominations/${id}/withdraw`);
    expect(new URL(page.url).pathname).toBe(`/nominations/${id}`);
  };
});

describe("a flag vote with one place fewer than nominees", () => {
  const four = "co-bon-cho-2022";
  const title = "Bình xét bốn cờ";
  const province: Readonly<Record<string, string>> = {
    "htx-cong-bang-po-ko": "Kon Tum",
    "htx-dan-len-quy-anh": "Lâm Đồng",
    "htx-cong-bang-thuan-an": "Đắk Nông",
    "htx-nam-yang": "Gia Lai",
    "lien-minh-htx-dak-lak": "Đắk Lắk",
  };

  it("goes to a second round on a tie and closes the nomination that is not chosen", async () => {
    await season.invoke("LoadRegistry", {
      seasons: [
        {
          id: four,
          name: "Cờ thi đua, bốn chỗ",
          kind: "annual",
          year: 2022,
          campaignId: "kinh-te-tap-the-2021-2025",
          opens: "2022-09-01",
          closes: "2022-12-15",
          awards: ["FLAG_VCA"],
          flagsPerCluster: 4,
        },
      ],
    });
    const all: TestNomination[] = [];
    for (const [nominee, where] of Object.entries(province)) {
      const nomination = await createSubmittedNomination(season, {
        nominee,
        season: four,
        award: "FLAG_VCA",
      });
      all.push(nomination);
      if (nominee.startsWith("htx-")) await answer(demoReviewerFor(where), nomination, { answer: "approve" });
    }
    const session = await openSession(season.url, {
      opener: demoUsers.voters["Gia Lai"],
      season: four,
      body: "cluster",
      title,
      note: "",
      candidates: all.map(({ name }) => name),
      date: "2022-10-07",
      time: "17:00",
    });
    await season.settled();
    for (const voter of Object.values(demoUsers.voters)) {
      await castByMail(season.url, voter, title, () => "agree");
    }
    await season.settled();
    const opener = await signedInBrowser(season.url, demoUsers.voters["Gia Lai"]);
    expect((await opener.open(`/sessions/${session}`)).text).toMatch(/vòng hai/i);
    expect((await recordOf(all[0]!))?.["state"]).toBe("in-stage");

    const last = all.at(-1)!;
    for (const voter of Object.values(demoUsers.voters)) {
      await castByMail(season.url, voter, title, (name) => (name === last.name ? "disagree" : "agree"));
    }
    await season.settled();
    expect(await recordOf(last)).toMatchObject({ state: "closed", ending: "not-chosen" });
    for (const nomination of all.slice(0, -1)) {
      expect(await recordOf(nomination)).toMatchObject({ state: "in-stage", current: 2 });
      await withdraw(nomination);
    }
    expect((await eventKinds(last)).slice(-3)).toEqual(["stage-opened", "not-chosen", "closed"]);
    await season.advanceTime(day);
    expect(await mailsAbout(last, "không được chọn")).not.toEqual([]);
  });
});

describe("an unanswered nomination", () => {
  it("triggers reminders and escalation but no automatic approval, and a late answer counts once", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Rah Lan Im Lặng" });
    const first = await linkOf(reviewer, nomination);
    await season.advanceTime(12 * day);
    const silent = await eventKinds(nomination);
    expect(silent.slice(0, 3)).toEqual(["drafted", "submitted", "stage-opened"]);
    expect(new Set(silent.slice(3))).toEqual(new Set(["stage-escalated"]));
    expect(await recordOf(nomination)).toMatchObject({ state: "in-stage", current: 0 });
    const reminders = async (address: string, containing: string) =>
      (await fetchEmailsTo(season.url, address)).filter(({ text }) => text.includes(containing));
    expect((await reminders(reviewer, "QUÁ HẠN")).length).toBe(2);
    expect((await reminders(demoUsers.desk, "Đôn đốc")).length).toBe(1);

    expect((await postForm(first, { answer: "approve" })).status).toBe(410);
    const late = await linkOf(reviewer, nomination);
    expect((await postForm(late, { answer: "approve" })).status).toBe(303);
    expect((await postForm(late, { answer: "approve" })).status).toBe(200);
    await season.settled();
    expect((await eventKinds(nomination)).slice(silent.length)).toEqual(["stage-approved", "stage-opened"]);
    await withdraw(nomination);
  });

  it("either accepts an answer at the deadline or reports the link as expired, never both", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Siu Phút Chót" });
    const link = await linkOf(reviewer, nomination);
    const due = Date.parse(String((await recordOf(nomination))?.["due"]));
    await season.advanceTime(due - season.clock.now() - 300);
    const [{ status }] = await Promise.all([postForm(link, { answer: "approve" }), season.clock.advance(2_000)]);
    await season.settled();
    expect([303, 410]).toContain(status);
    const taken = status === 303;
    const kinds = await eventKinds(nomination);
    expect(kinds.filter((kind) => kind === "stage-approved")).toHaveLength(taken ? 1 : 0);
    if (!taken) await answer(reviewer, nomination, { answer: "approve" });
    expect(await recordOf(nomination)).toMatchObject({ state: "in-stage", current: 1 });
    expect((await eventKinds(nomination)).filter((kind) => kind === "stage-opened")).toHaveLength(2);
    await withdraw(nomination);
  });

  it("lapses after three reminders when the cooperative ignores a return", async () => {
    const nomination = await createSubmittedNomination(season, { person: "Kpă Bỏ Dở" });
    await answer(reviewer, nomination, returnAnswer);
    await season.advanceTime(24 * day);
    expect(await recordOf(nomination)).toMatchObject({ state: "returned" });
    await season.advanceTime(16 * day);
    expect(await recordOf(nomination)).toMatchObject({ state: "closed", ending: "lapsed" });
    const kinds = await eventKinds(nomination);
    expect(kinds.slice(4)).toEqual(["stage-escalated", "lapsed", "closed"]);
    const run = season.executions().find(({ name }) => name === nomination.id);
    expect(run?.status).toBe("SUCCEEDED");
    const { id, officer } = nomination;
    await submitNomination(season.url, id, officer);
    expect(await recordOf(nomination)).toMatchObject({ ending: "lapsed" });
  });
});
