// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { openTask } from "#functions/home/open-task.handler.ts";
import { showPendingReviews } from "#functions/home/show-waiting.handler.ts";
import { reviewTable } from "#functions/nominations/review/list/review-list.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

type Fields = [string, string][];
const tableOf = (allianceId: string) => `desk_lien-minh-htx-viet-nam_${allianceId}`;
const tokenOf = (person: string) => deps.mailedTokens("review", person).at(-1)!;
const agree: Fields = [
  ["consent", "yes"],
  ["score", "90"],
];
const atDesk = (number: number, overrides: Partial<Nomination> = {}) =>
  deps.nominate(number, {
    current: 1,
    eventCount: 0,
    nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" },
    ...overrides,
  });
const change = async (number: number, fields: Partial<Nomination>, events: NewEvent[] = []) => {
  const before = await deps.nomination(number);
  await deps.nominations.save({ before, after: { ...before, ...fields }, events });
};
const answersOf = (...numbers: number[]) =>
  Promise.all(numbers.map(async (number) => (await deps.stage(number)).answer !== undefined));

async function open(
  fields?: Fields,
  { path = tableOf("lm-kon-tum"), person = "desk", query = "", clock = deps.clock } = {},
) {
  const request = {
    ...aReviewRequest(`${tokenOf(person)}/${path}`, fields),
    query: new URLSearchParams(query),
  };
  const { status, headers, body } = await reviewTable({ ...deps, clock }, request);
  const root = parse(String(body));
  const served: Fields = root
    .querySelectorAll("main input[type=hidden], main input[checked]")
    .map((input) => [input.getAttribute("name")!, input.getAttribute("value")!]);
  return { status, location: headers?.["location"] ?? "", root, served, text: root.textContent };
}

it("approves all but those held back, once, and leads to the next province", async () => {
  for (const number of [1, 2]) await atDesk(number);
  await atDesk(3, { allianceId: "lm-lam-dong" });
  const { served } = await open();
  const withoutBox = served.filter(([name]) => name !== "consentAsked");
  expect((await open([...withoutBox, ["score", "90"]])).status).toBe(422);
  expect(await answersOf(1, 2)).toEqual([false, false]);

  const form: Fields = [...served, ...agree, ["hold", anId("n", 2)]];
  for (const { location } of [await open(form), await open(form)])
    expect(location).toContain(`${tableOf("lm-lam-dong")}?approved=1&kept=${tableOf("lm-kon-tum")}`);
  const next = await open(undefined, {
    path: tableOf("lm-lam-dong"),
    query: `approved=1&kept=${tableOf("lm-kon-tum")}`,
  });
  expect(next.root.querySelector(`main a[href$="/${tableOf("lm-kon-tum")}"]`)?.textContent).toContain("vừa để lại");
  expect(await answersOf(1, 2, 3)).toEqual([true, false, false]);
  expect(await deps.nomination(1)).toMatchObject({ appraisedScore: 90 });
});

it("approves no later arrival or version, and none that is set apart by now", async () => {
  for (const number of [1, 2, 3, 4, 5]) await atDesk(number);
  const { served } = await open();
  const at = deps.clock.now();
  await change(2, { dossierHash: "f".repeat(64) });
  await change(3, { against: 1 });
  await change(4, { objected: at });
  await change(5, {}, [{ kind: "question-asked", at, actor: { kind: "system" }, facts: {} }]);
  await atDesk(6);
  await atDesk(7, { award: "FLAG_VCA" });
  const answered = await open([...served, ...agree]);
  expect(await answersOf(1, 2, 3, 4, 5, 6)).toEqual([true, false, false, false, false, false]);
  expect(answered.status).toBe(409);
  expect(answered.text).toMatch(/4 hồ sơ chưa đồng ý được.*4 hồ sơ cần xét riêng/su);
  expect(new URLSearchParams(answered.served).getAll("hold")).toEqual([anId("n", 2), anId("n", 6)]);
});

it("gives a province neither the desk's table nor its dossiers", async () => {
  await atDesk(1);
  await deps.nominate(2);
  await expect(open(undefined, { person: "lan" })).rejects.toMatchObject({ name: "NotFound" });
  const own = { person: "lan", path: "reviewer_lm-kon-tum_lm-kon-tum" };
  await open([...(await open()).served, ...(await open(undefined, own)).served, ...agree], own);
  expect(await answersOf(1, 2)).toEqual([false, true]);
  expect((await deps.nomination(2)).appraisedScore).toBeUndefined();
  await expect(open([["seen", "x"], ...agree])).rejects.toMatchObject({ name: "InvalidInput" });
});

it("offers again what the time budget did not reach", async () => {
  await atDesk(1);
  let seconds = 0;
  const clock = { now: () => addSeconds(deps.clock.now(), (seconds += 21)) };
  const slow = await open([...(await open()).served, ...agree], { clock });
  expect(slow.text).toContain("Còn 1 hồ sơ chưa ghi");
  await open([...slow.served, ["score", "90"]]);
  expect(await answersOf(1)).toEqual([true]);
});

const openQueue = async () => parse(String((await showPendingReviews(deps, aReviewRequest(tokenOf("desk")))).body));

it("opens a queue from one province, with references and without figures, and still leads to its table", async () => {
  for (const number of [1, 2]) await atDesk(number, { reference: `22-000${number}` });
  const queue = await openQueue();
  expect(queue.querySelector(".queue")).toBeNull();
  expect(queue.querySelectorAll("details[open] .tasks .date").map(({ text }) => text)).toEqual(["22-0001", "22-0002"]);
  expect(queue.querySelector("details[open] .hint")?.text).toContain(
    getAward((await deps.nomination(1)).award).name.vi,
  );
  expect(queue.querySelector(`main a[href$="/${tableOf("lm-kon-tum")}"]`)?.text).toBe("Bắt đầu thẩm định");
});

it("gives a queue from two provinces its figures, and folds the list", async () => {
  await atDesk(1);
  await atDesk(2, { allianceId: "lm-lam-dong" });
  const queue = await openQueue();
  expect(queue.querySelectorAll(".queue tbody tr")).toHaveLength(2);
  expect(queue.querySelector("details[open] .tasks")).toBeNull();
});

it("keeps the figures of one province only above 60 dossiers", async () => {
  for (let number = 1; number <= 60; number += 1) await atDesk(number);
  expect((await openQueue()).querySelectorAll("details[open] .tasks li")).toHaveLength(60);
  await atDesk(61);
  expect((await openQueue()).querySelector(".queue tbody strong")?.textContent).toBe("61");
});

it("shows a dossier that arrives behind a long list on the first page, and pages the list", async () => {
  for (let number = 1; number <= 62; number += 1) await atDesk(number, { listId: anId("l", 1) });
  await atDesk(63);
  const queue = await openQueue();
  expect(queue.querySelector(".queue tbody strong")?.textContent).toBe("63");
  expect(queue.textContent).toContain("HTX Số 63");
  await sendDailyDigestNow(deps, signedInAs("desk").person, "again");
  expect(deps.mails.findLast(({ to }) => to.personId === "desk")?.text).toMatch(
    /63 hồ sơ chờ ý kiến.*chỉ nêu\smột\sphần/su,
  );
  const first = await open();
  expect(first.text).toMatch(/Kon Tum: 63 hồ sơ chờ ý kiến.*HTX Số 63/su);
  const { location } = await open([...first.served, ...agree]);
  expect((await open(undefined, { query: location.split("?")[1] })).text).toContain("3 hồ sơ xét theo danh sách");
  expect(deps.resumed).toHaveLength(60);
});

it("gives a dossier's holder, and nobody else, the button that opens its review", async () => {
  for (const number of [1, 2]) await deps.nominate(number);
  const id = anId("n", 2);
  for (const person of ["lan", "desk", "hoa"]) {
    const viewer = signedInAs(person);
    const { body } = await showDossier(deps, aSignedInRequest(viewer, { params: { id } }));
    const { headers } = await openTask(deps, {
      viewer,
      form: new URLSearchParams({ task: "dossier", subject: id }),
    });
    expect(String(body).includes("Thẩm định hồ sơ này")).toBe(person === "lan");
    expect(headers?.["location"]).toContain(person === "lan" ? `/${id}/1-` : "gone");
  }
});

it("keeps the link to held-back dossiers through a later table", async () => {
  await atDesk(1);
  await atDesk(3, { allianceId: "lm-lam-dong" });
  const later = { path: tableOf("lm-lam-dong"), query: `approved=1&kept=${tableOf("lm-kon-tum")}` };
  const { root, served } = await open(undefined, later);
  const [, query = ""] = root.querySelector("main form")!.getAttribute("action")!.split("?");
  expect((await open([...served, ...agree], { ...later, query })).location).toContain(`kept=${tableOf("lm-kon-tum")}`);
});

it("counts only its own rows on the page that follows an approval", async () => {
  for (let number = 1; number <= 62; number += 1) await atDesk(number);
  const { location } = await open([...(await open()).served, ...agree]);
  const { root } = await open(undefined, { query: location.split("?")[1] });
  expect(root.querySelector("h1")?.textContent).toBe("Kon Tum: trang này có 2 hồ sơ chờ ý kiến");
});
