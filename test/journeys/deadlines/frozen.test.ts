// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { signedInBrowser, createBrowser, type Form } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { readWholeBoard } from "#test/support/board-pages.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { findEmailedLinks, postForm, waitForReviewUrl } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const newSessionPath = "/sessions/new?season=bang-khen-2022&body=council";
const title = "Hội đồng xét Bằng khen, có hồ sơ tạm dừng";
const secret = "Người tố cáo: bà H. ở thôn Hai";
let season: SeasonHost;
let firstNominee: TestNomination;
let secondNominee: TestNomination;

beforeAll(async () => {
  season = await startSeasonHost();
  firstNominee = await createSubmittedNomination(season, {
    season: "bang-khen-2022",
    person: "Siu Một",
  });
  secondNominee = await createSubmittedNomination(season, {
    season: "bang-khen-2022",
    person: "Siu Hai",
  });
  for (const nominee of [firstNominee, secondNominee]) {
    await review(demoUsers.reviewerIn["Gia Lai"], nominee, { answer: "approve" });
    await review(demoUsers.desk, nominee, { answer: "approve", score: "90" });
  }
});
afterAll(() => season[Symbol.asyncDispose]());

const review = async (by: string, { name }: TestNomination, fields: Record<string, string>) => {
  const link = await waitForReviewUrl(season.url, by, name);
  expect((await postForm(link, fields)).status).toBe(303);
  await season.settled();
};
const desk = () => signedInBrowser(season.url, demoUsers.desk);
const postsTo = (path: string) => (form: Form) => new URL(form.action).pathname === path;
const submitFreezeForm = async ({ id }: TestNomination, values: Record<string, string>) => {
  const client = await desk();
  const path = `/desk/nominations/${id}/freeze`;
  const done = await client.send(await client.open(path), postsTo(path), values);
  expect(new URL(done.url).pathname).toBe(`/nominations/${id}`);
  await season.settled();
  return done.text;
};
const freeze = (nominee: TestNomination) =>
  submitFreezeForm(nominee, { kind: "complaint", paper: "Đơn đề ngày 12/9/2022", note: secret });
const lift = (nominee: TestNomination) =>
  submitFreezeForm(nominee, {
    outcome: "nothing-found",
    note: "Thanh tra tỉnh kết luận không vi phạm.",
  });
const recordOf = async ({ id }: TestNomination) =>
  (await season.items("work")).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION");
const expectVerified = async (id: string) => {
  expect(await season.invoke("VerifyRecord", { asked: id })).toMatchObject({ outcome: "fits" });
};

it("keeps a frozen nomination off the session list, and notifies its officer without the complaint's details", async () => {
  expect(await freeze(firstNominee)).toContain(secret);
  const list = await (await desk()).open(newSessionPath);
  expect(list.text).toContain("Đang tạm dừng xét từ");
  expect(list.forms.flatMap(({ fields }) => fields.getAll("nominations"))).toEqual([secondNominee.id]);
  const own = await (await signedInBrowser(season.url, firstNominee.officer)).open(`/nominations/${firstNominee.id}`);
  expect(own.text).toContain("Hồ sơ đang tạm dừng xét");
  expect(own.text).toContain("đây không phải là kết luận");
  expect(own.text).not.toMatch(/bà H\.|Đơn đề ngày|khiếu nại/);
  const [mail] = await fetchEmailsTo(season.url, firstNominee.officer);
  expect(mail?.subject).toBe(`Tạm dừng xét hồ sơ: ${firstNominee.name}`);
  expect(mail?.text).not.toMatch(/bà H\.|Đơn đề ngày|khiếu nại/);
  expect((await readWholeBoard(await desk(), "/desk?frozen=yes")).text).toContain(firstNominee.name);
  await expectVerified(firstNominee.id);

  await lift(firstNominee);
  const again = await (await desk()).open(newSessionPath);
  const offered = again.forms.flatMap(({ fields }) => fields.getAll("nominations"));
  expect(offered.toSorted()).toEqual([firstNominee.id, secondNominee.id].toSorted());
});

it("leaves a nomination frozen during an open session waiting, and the recount agrees", async () => {
  const session = await openSession(season.url, {
    opener: demoUsers.desk,
    season: "bang-khen-2022",
    body: "council",
    title,
    note: "",
    candidates: [firstNominee.name, secondNominee.name],
    date: "2022-10-05",
    time: "17:00",
  });
  await season.settled();
  const [first = "", ...others] = demoUsers.council;
  await castByMail(season.url, first, title, () => "agree");
  await freeze(firstNominee);
  for (const member of others) await castByMail(season.url, member, title, () => "agree");
  await season.settled();
  expect(await recordOf(firstNominee)).toMatchObject({ state: "in-stage", visit: 3 });
  const { text } = await (await desk()).open(`/sessions/${session}`);
  expect(text).toContain("đang tạm dừng xét khi kiểm phiếu");
  expect(text).not.toContain(secret);
  const minutes = await (await desk()).download(`/sessions/${session}/minutes.pdf`);
  expect(Buffer.from(minutes.subarray(0, 5)).toString()).toBe("%PDF-");
  await expectVerified(session);
});

it("blocks a decision while one of its nominees is frozen, and issues it once the freeze is lifted", async () => {
  const sign = async () => {
    const [link = ""] = await findEmailedLinks(season.url, demoUsers.chairman, "Bằng khen");
    return createBrowser(season.url).open(new URL(link).pathname);
  };
  expect((await sign()).text).toContain(secondNominee.name);
  await freeze(secondNominee);
  const [mail] = await fetchEmailsTo(season.url, demoUsers.chairman);
  expect(mail?.subject).toBe(`Tạm dừng xét hồ sơ: ${secondNominee.name}`);
  const refused = await sign();
  expect(refused.text).toContain("Chưa ký được quyết định này");
  expect(refused.forms.filter(({ fields }) => fields.has("shown"))).toEqual([]);
  expect(await recordOf(secondNominee)).toMatchObject({ state: "in-stage" });

  await lift(secondNominee);
  await signByMail(season.url, demoUsers.chairman, "Bằng khen");
  await season.settled();
  const decided = await recordOf(secondNominee);
  expect(decided).toMatchObject({ state: "closed", ending: "decided" });
  await expectVerified(String(decided?.["decisionId"]));
  await lift(firstNominee);
  expect((await (await desk()).open(newSessionPath)).text).toContain(firstNominee.name);
});
