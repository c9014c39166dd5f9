// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { signedInBrowser, type Form } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { findEmailedLinks, postForm, rawRequest, waitForReviewUrl } from "../support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const title = "Hội đồng xét Bằng khen, đợt một";
const newSessionPath = "/sessions/new?season=bang-khen-2022&body=council";
const [first = "", second = "", third = ""] = demoUsers.council;
let season: SeasonHost;
let nominee: TestNomination;

beforeAll(async () => {
  season = await startSeasonHost();
  nominee = await createSubmittedNomination(season, {
    season: "bang-khen-2022",
    person: "Siu Một",
  });
  for (const [address, fields] of [
    [demoUsers.reviewerIn["Gia Lai"], { answer: "approve" }],
    [demoUsers.desk, { answer: "approve", score: "90" }],
  ] as const) {
    await postForm(await waitForReviewUrl(season.url, address, nominee.name), fields);
    await season.settled();
  }
});
afterAll(() => season[Symbol.asyncDispose]());

const desk = () => signedInBrowser(season.url, demoUsers.desk);
const isSessionForm = ({ fields }: Form) => fields.has("id");
const act = async (session: string, name: string, values: Record<string, string> = {}) => {
  const client = await desk();
  const path = `/sessions/${session}/${name}`;
  const form = ({ action }: Form) => new URL(action).pathname === path;
  const page = await client.send(await client.open(path), form, values);
  await season.settled();
  return page;
};
const subjectsTo = async (address: string) =>
  (await fetchEmailsTo(season.url, address)).map(({ subject }) => subject).filter((subject) => subject.includes(title));
const ballotOf = async (address: string) =>
  (await findEmailedLinks(season.url, address, title)).find((link) => link.includes("/ballot/")) ?? "";

it("the desk previews, opens, sends reminders for, extends and cancels a session, and its nominees wait again", async () => {
  const client = await desk();
  const form = await client.open(newSessionPath);
  const preview = await client.send(form, isSessionForm, { title, agenda: "Xét Bằng khen" });
  expect(preview.status).toBe(200);
  expect(preview.text).toContain("Xem lại trước khi mở phiên");
  expect(preview.text).toContain("Đạt khi trên một nửa đồng ý");
  expect(await subjectsTo(first)).toEqual([]);

  const session = await openSession(season.url, {
    opener: demoUsers.desk,
    season: "bang-khen-2022",
    body: "council",
    title,
    note: "",
    candidates: [nominee.name],
    date: "2022-10-05",
    time: "17:00",
  });
  await season.settled();
  const early = await ballotOf(first);
  const cast1 = await postForm(early, { step: "cast", [`choice-${nominee.id}`]: "agree" });
  expect(cast1.status).toBe(303);
  const waiting = await ballotOf(second);

  expect((await act(session, "remind")).text).toContain("Thư nhắc đang được gửi");
  // Every member gets the reminder, so that the outbox does not show who has voted.
  for (const member of [first, second])
    expect((await subjectsTo(member))[0]).toMatch(/^Nhắc bỏ phiếu, hạn 05\/10\/2022/);
  expect((await rawRequest(waiting)).status).toBe(200);

  const extended = await act(session, "extend", { date: "2022-10-07", time: "17:00" });
  expect(extended.text).toContain("17:00, thứ Sáu, 07/10/2022");
  expect((await subjectsTo(first))[0]).toMatch(/^Gia hạn bỏ phiếu đến 07\/10\/2022/);
  // The session still accepts ballots after its original closing time.
  await season.advanceTime(Date.parse("2022-10-06T01:00:00Z") - season.clock.now());
  const late = await postForm(await ballotOf(third), {
    step: "cast",
    [`choice-${nominee.id}`]: "agree",
  });
  expect(late.status).toBe(303);
  expect((await (await desk()).open(newSessionPath)).text).toContain("Đang ở trong danh sách");

  const reason = "Danh sách thiếu một đề nghị.";
  const cancelled = await act(session, "cancel", { reason });
  expect(cancelled.text).toContain(reason);
  expect((await subjectsTo(third))[0]).toMatch(/^Đã hủy phiên bỏ phiếu/);
  expect((await (await desk()).open(`/sessions/${session}/cancel`)).text).toContain(reason);

  // Nothing was counted, no voting continues, and the nomination waits for another session.
  await season.advanceTime(3 * 86_400_000);
  const again = await (await desk()).open(newSessionPath);
  expect(again.forms.flatMap(({ fields }) => fields.getAll("nominations"))).toEqual([nominee.id]);
  expect((await (await desk()).open(`/sessions/${session}`)).text).not.toContain("phiếu đồng ý");
});
