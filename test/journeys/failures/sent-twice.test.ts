// @module-tag long

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  type BrowserPage,
  createBrowser,
  type Form,
  signedInBrowser,
  type SimulatedBrowser,
} from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { castByMail } from "#infra/scenarios/demo/steps/vote.ts";
import { createDraftNomination, type TestNomination } from "../support/create-nomination.ts";
import { waitForReviewUrl } from "../support/http-helpers.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

// The tests follow one nomination, in order. No other test may write while tables are compared.
let season: SeasonHost;
let nominee: TestNomination;
let desk: SimulatedBrowser;
let visitor: SimulatedBrowser;
beforeAll(async () => {
  season = await startSeasonHost();
  nominee = await createDraftNomination(season, {
    season: "bang-khen-2022",
    person: "Siu Một",
  });
  desk = await signedInBrowser(season.url, demoUsers.desk);
  visitor = createBrowser(season.url);
});
afterAll(() => season[Symbol.asyncDispose]());

const reviewer = demoUsers.reviewerIn["Gia Lai"];
const [member = "", ...otherMembers] = demoUsers.council;

const snapshot = async () => {
  await season.settled();
  const mails = [reviewer, member, demoUsers.desk, demoUsers.chairman].map(
    async (address) => (await fetchEmailsTo(season.url, address)).length,
  );
  // A repeated request may resume a workflow again, in case the first was interrupted.
  const work = (await season.items("work")).map((item) => ({ ...item, taskToken: "", version: 0 }));
  return [work, await season.items("ballots"), await Promise.all(mails)];
};

const isMainForm = ({ method, action }: Form) => method === "POST" && !/\/(?:language|sign-out)$/u.test(action);

/** Sends a page's form twice: the first time must change something, and the second nothing. */
const sendTwice = async (
  client: SimulatedBrowser,
  from: BrowserPage | string,
  values: Readonly<Record<string, string>>,
): Promise<BrowserPage> => {
  const page = typeof from === "string" ? await client.open(from) : from;
  const before = await snapshot();
  const first = await client.send(page, isMainForm, values);
  expect(first.status, first.text).toBe(200);
  const once = await snapshot();
  expect(once).not.toEqual(before);
  const second = await client.send(page, isMainForm, values);
  expect([200, 409], second.text).toContain(second.status);
  expect(await snapshot()).toEqual(once);
  return first;
};

describe("forms that are sent twice, in order", { shuffle: false }, () => {
  it("submits, asks, freezes, lifts and reviews once", async () => {
    const officer = await signedInBrowser(season.url, nominee.officer);
    await sendTwice(officer, `/nominations/${nominee.id}/submit`, {});
    const province = await signedInBrowser(season.url, reviewer);
    await sendTwice(province, `/nominations/${nominee.id}/questions`, {
      question: "Doanh thu năm 2021 là bao nhiêu?",
    });
    const freeze = `/desk/nominations/${nominee.id}/freeze`;
    await sendTwice(desk, freeze, {
      kind: "complaint",
      paper: "Đơn đề ngày 12/9/2022",
      note: "Chờ xác minh.",
    });
    await sendTwice(desk, freeze, { outcome: "nothing-found", note: "Không có vi phạm." });
    for (const [address, values] of [
      [reviewer, { answer: "approve" }],
      [demoUsers.desk, { answer: "approve", score: "90" }],
    ] as const)
      await sendTwice(visitor, await waitForReviewUrl(season.url, address, nominee.name), values);
  });

  const openTwice = async (title: string): Promise<string> => {
    const form = await desk.open("/sessions/new?season=bang-khen-2022&body=council");
    const preview = await desk.send(form, isMainForm, { title, date: "5/10/2022", time: "17h" });
    return new URL((await sendTwice(desk, preview, { step: "open" })).url).pathname;
  };

  it("opens, corrects, extends and cancels a session, and names a deputy, once", async () => {
    const title = "Phiên họp lần đầu";
    const path = await openTwice(title);
    await sendTwice(desk, `${path}/meeting`, { secretary: "Đỗ Thị Mai" });
    await sendTwice(desk, `${path}/extend`, { date: "7/10/2022" });
    const ballot = await waitForEmailedLink(season.url, member, "ballot", title);
    const preview = await visitor.send(await visitor.open(`${ballot}/deputy`), isMainForm, {
      name: "Lê Văn Thay",
      position: "Phó Trưởng ban",
      email: "Thay <thay@lmhtxvn.example>",
      step: "review",
    });
    await sendTwice(visitor, preview, { step: "name" });
    await sendTwice(desk, `${path}/cancel`, { reason: "Danh sách còn thiếu" });
  });

  it("casts a ballot, edits a merit line, signs and amends once", async () => {
    const title = "Phiên họp lại";
    await openTwice(title);
    const ballot = await waitForEmailedLink(season.url, member, "ballot", title);
    const choices = { [`choice-${nominee.id}`]: "agree", step: "review" };
    await sendTwice(visitor, await visitor.send(await visitor.open(ballot), isMainForm, choices), {
      step: "cast",
    });
    for (const address of otherMembers) await castByMail(season.url, address, title, () => "agree");
    await season.settled();

    const sign = await waitForEmailedLink(season.url, demoUsers.chairman, "sign", "");
    const { links } = await desk.open("/decisions");
    const decision = links.flatMap(({ href }) => /\/decisions\/d-\w+/u.exec(href) ?? [])[0]!;
    await sendTwice(desk, `${decision}/amend/merit?nomination=${nominee.id}`, {
      merit: "Tạo việc làm cho 120 lao động",
    });
    await sendTwice(visitor, sign, { action: "sign" });
    const preview = await desk.send(await desk.open(`${decision}/amend/correct`), isMainForm, {
      "nominee-0": nominee.id,
      "to-0": "Siu Mốt",
      reason: "Tên bị ghi sai chính tả",
      basis: "Điều 18 Nghị định 30/2020/NĐ-CP",
      askedBy: "Liên minh HTX tỉnh Gia Lai",
      action: "preview",
    });
    await sendTwice(desk, preview, { action: "send", [`whose-${nominee.id}`]: "own" });
  });

  it("takes the fields of an upload form that are sent again without the file", async () => {
    const administrator = await signedInBrowser(season.url, "quantri@lmhtxvn.example");
    const page = await administrator.open("/registry/sheet");
    const resent = await administrator.send(page, ({ multipart }) => multipart);
    expect([resent.status, resent.html]).toEqual([422, expect.stringContaining('id="file-error"')]);
  });
});
