// @module-tag long

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { NominationsResponse } from "#functions/api/nomination-response.ts";
import { councilDayMessages } from "#functions/nominations/turn/council-day.messages.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { castByMail, closeSession } from "#infra/scenarios/demo/steps/vote.ts";
import { accepted } from "#test/rehearsal/cases.ts";
import {
  createSubmittedNomination,
  type NominationOptions,
  type TestNomination,
} from "../support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

const season = "co-thi-dua-2022";
const { desk, council, reviewerIn, voters } = demoUsers;
const leader = voters["Gia Lai"];
const { warnings } = councilDayMessages.vi;

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
});
afterAll(() => host[Symbol.asyncDispose]());

it("brings to a postponed meeting everybody who acts on her stated day, and nobody else", async () => {
  await editSeason({ closes: "11/10/2022", councilMeets: "25/10/2022", awards: ["FLAG_VCA", "MERIT_CHAIR"] });
  await advanceTo("2022-10-11");
  const submit = (options: NominationOptions) => createSubmittedNomination(host, { season, ...options });
  const flag = await submit({ award: "FLAG_VCA", nominee: "htx-cong-bang-thuan-an" });
  const lateFlag = await submit({ award: "FLAG_VCA", nominee: "htx-cong-bang-po-ko" });
  const early = await submit({ person: "Siu Đến Sớm" });
  const returned = await submit({ person: "Siu Trả Lại" });
  const forgotten = await submit({ person: "Siu Bỏ Quên" });

  // The cluster votes without a flag that its province still holds, and has a place left for it.
  await goTo("2022-10-12");
  await approve(flag, reviewerIn["Đắk Nông"]);
  for (const dossier of [early, returned, forgotten]) await approve(dossier, reviewerIn["Gia Lai"]);
  await approve(early, desk);
  const firstClusterVote = await openVote(leader, `/sessions/new?season=${season}&body=cluster`, "Cụm, phiên một", {
    date: "19/10/2022",
  });

  await goToStatedDay(lateFlag, "2022-10-17");
  await approve(lateFlag, reviewerIn["Kon Tum"]);
  await goToStatedDay(lateFlag, "2022-10-18");
  const secondClusterVote = await openVote(leader, await findSecondVoteForm(leader), "Cụm, phiên hai");
  await goToStatedDay(lateFlag, "2022-10-19");
  for (const vote of [firstClusterVote, secondClusterVote]) await agreeAll(vote, Object.values(voters));

  // The desk returns a dossier late, and invites the members while others are under way.
  await goTo("2022-10-20");
  await reviewByMail(host.url, desk, returned.name, { answer: "return", slot: "text", reason: "Ghi rõ thành tích." });
  const councilForm = `/sessions/new?season=${season}&body=council`;
  const outdatedVote = await openVote(desk, councilForm, "Hội đồng, ngày cũ");
  expect((await readDossier(returned)).text).toContain("cần được nộp lại chậm nhất ngày 21/10/2022");

  await editSeason({ councilMeets: "01/11/2022" });
  await expectAgreement();
  for (const dossier of [early, returned]) expect((await readDossier(dossier)).text).toContain("họp ngày 01/11/2022");
  await cancel(outdatedVote);
  const firstCouncilVote = await openVote(desk, councilForm, "Hội đồng, phiên một");

  await goToStatedDay(returned, "2022-10-28");
  await submitNomination(host.url, returned.id, returned.officer, "again", "Đã ghi rõ trong báo cáo.");
  await goToStatedDay(returned, "2022-10-31");
  for (const dossier of [flag, lateFlag, returned]) await approve(dossier, desk);
  await expectAgreement();
  expect((await findListed(lateFlag)).council?.state).toBe("at-risk");
  const secondCouncilVote = await openVote(desk, await findSecondVoteForm(desk), "Hội đồng, phiên hai");

  await goTo("2022-11-01");
  for (const vote of [firstCouncilVote, secondCouncilVote]) await agreeAll(vote, council);
  await expectAgreement();
  for (const dossier of [flag, lateFlag, early, returned]) expect((await findListed(dossier)).stage).toBe("decision");
  expect((await findListed(forgotten)).council?.state).toBe("too-late");

  await goTo("2022-11-02");
  expect((await findListed(forgotten)).council?.state).toBe("next-meeting");
});

const open = async (who: string, path: string) => (await signedInBrowser(host.url, who)).open(path);
const readDossier = ({ id, officer }: TestNomination) => open(officer, `/nominations/${id}`);

async function send(who: string, path: string, field: string, values: Record<string, string | string[]>) {
  const browser = await signedInBrowser(host.url, who);
  const answer = await browser.send(await browser.open(path), ({ fields }) => fields.has(field), values);
  accepted(answer);
  await host.settled();
  return answer;
}

const editSeason = (values: Record<string, string | string[]>) =>
  send(desk, `/registry/seasons/${season}`, "councilMeets", { reason: "Theo lịch của Hội đồng", ...values });

async function approve({ name }: TestNomination, reviewer: string): Promise<void> {
  await reviewByMail(host.url, reviewer, name, { answer: "approve", ...(reviewer === desk && { score: "92" }) });
  await host.settled();
}

type Vote = { readonly id: string; readonly opener: string; readonly title: string };

/** Accepts the list and the days that the form proposes, unless `values` changes them. */
async function openVote(opener: string, path: string, title: string, values = {}): Promise<Vote> {
  await host.settled();
  const preview = await send(opener, path, "id", { title, ...values });
  const browser = await signedInBrowser(host.url, opener);
  const opened = await browser.send(preview, ({ fields }) => fields.has("id"), { step: "open", consent: "yes" });
  accepted(opened);
  await host.settled();
  return { id: new URL(opened.url).pathname.split("/")[2]!, opener, title };
}

const cancel = ({ id, opener }: Vote) =>
  send(opener, `/sessions/${id}/cancel`, "reason", { reason: "Cuộc họp dời sang tuần sau", consent: "yes" });

async function findSecondVoteForm(who: string): Promise<string> {
  const buttons = (await open(who, "/")).links.filter(({ text }) => text === "Mở thêm phiên");
  expect(buttons).toHaveLength(1);
  return buttons[0]!.href;
}

async function agreeAll({ id, opener, title }: Vote, members: readonly string[]): Promise<void> {
  for (const member of members) {
    // A member whose own province has the only nominee is not invited.
    const mails = await fetchEmailsTo(host.url, member);
    const isInvited = mails.some(({ text }) => text.includes(title) && text.includes("/ballot/"));
    if (isInvited) await castByMail(host.url, member, title, () => "agree");
  }
  await closeSession(host.url, opener, id);
  await host.settled();
}

async function listOpen() {
  const bytes = await (await signedInBrowser(host.url, desk)).download("/api/v1/nominations?list=open");
  return NominationsResponse.parse(JSON.parse(Buffer.from(bytes).toString())).items;
}

const findListed = async ({ id }: TestNomination) => (await listOpen()).find((one) => one.id === id)!;

const advanceTo = (day: string) => host.advanceTime(Date.parse(`${day}T09:00:00+07:00`) - host.clock.now());

async function goTo(day: string): Promise<void> {
  await advanceTo(day);
  await expectAgreement();
}

/** The day must have been stated beforehand. */
async function goToStatedDay(dossier: TestNomination, day: string): Promise<void> {
  await host.settled();
  expect((await findListed(dossier)).council?.lastDay).toBe(day);
  await goTo(day);
}

/** The board and each dossier's page give the warning that the API gives, and no other. */
async function expectAgreement(): Promise<void> {
  const board = parse((await open(desk, "/desk")).html);
  const findWarnings = (text: string) =>
    Object.entries(warnings).flatMap(([state, label]) => (text.includes(label) ? [state] : []));

  for (const { id, nominee, council: outlook } of await listOpen()) {
    const row = board.querySelector(`.named a[href^="/nominations/${id}"]`)!.closest("tr")!;
    const heading = row.closest("section")!.querySelector("h2")!;
    const page = await open(desk, `/nominations/${id}`);

    const expected = outlook && outlook.state !== "in-time" ? [outlook.state] : [];
    const shown = { board: findWarnings(`${heading.text} ${row.text}`), page: findWarnings(page.text) };
    expect(shown, nominee.name).toEqual({ board: expected, page: expected });
  }
}
