// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { buildPendingMailRecord } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { followAnswers } from "#functions/adapters/dynamodb/migrations/follow-answers.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { buildMailsForWriter } from "#functions/nominations/dossier/recipients.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { selectOutdatedNews } from "#functions/work/digest/outdated-news.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aNominationAtDispatch, aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { secondReviewerFile } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const answer = (id: string, fields: Record<string, string>) =>
  answerEntry(
    deps,
    aSignedInRequest(signedInAs("desk"), {
      method: "POST",
      params: { id },
      form: new URLSearchParams(fields),
    }),
  );
const refuse = (id: string) => answer(id, { action: "refuse", reason: "Đánh dấu nhầm tên này" });

const listEntryIds = async (submissionId: string) =>
  (await deps.submissions.listAnswers(submissionId))[0]!.outcomes.map(({ granted }) => granted!.earlierAwardId);

/** Signs a list of three people, and returns the ids of their entries. */
async function commendThree() {
  const lines = ["Lê An", "Lê Bảy", "Lê Chín"].map((name) => `${name}; HTX Pô Kô; Kế toán`);
  const heading = { number: "1", date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };
  const { headers } = await deps.request("lan", `?commend=${aProvincialSeason().id}`, {
    fields: { ...heading, lines: lines.join("\n") },
  });
  const id = headers!["location"]!.split("/").at(-1)!;
  await deps.uploadScan(id, "submission-letter");
  await deps.request("lan", id, { fields: { how: "scan" } });
  return listEntryIds(id);
}

const listAsked = async () => (await deps.earlierAwards.listByState("waiting")).map(({ id }) => id);

it("asks about the next name of a list until none waits", async () => {
  const [first = "", second = "", third = ""] = await commendThree();
  await refuse(first);
  expect(await listAsked()).toEqual([second]);
  await answer(second, { action: "confirm" });
  expect(await listAsked()).toEqual([third]);
  await answer(third, { action: "confirm" });
  expect(await listAsked()).toEqual([]);
});

it("gives the desk a one-person office's list, and keeps that task after a refusal, without a sweep", async () => {
  const [first = "", second = "", third = ""] = await commendThree();
  const listTasks = async () =>
    (await loadTasks(deps, signedInAs("desk"))).rows
      .filter(({ kind }) => kind === "earlierAward")
      .map(({ subject }) => subject.id);
  for (const id of [first, second, third]) {
    expect(await listTasks()).toEqual([id]);
    await refuse(id);
  }
  expect(await listTasks()).toEqual([]);
});

it("still asks about the last name when the others are refused at the same moment", async () => {
  const [first = "", second = "", third] = await commendThree();
  await Promise.all([refuse(first), refuse(second)]);
  expect(await listAsked()).toEqual([third]);
});

it("confirms the rest of a list together after a refusal", async () => {
  const ids = await commendThree();
  await refuse(ids[0]!);
  await answer(ids[2]!, { action: "confirm", together: "yes" });
  const entries = await Promise.all(ids.map(deps.earlierAwards.find));
  expect(entries.map((entry) => entry?.state)).toEqual(["refused", "confirmed", "confirmed"]);
});

/** Records a grant for a nomination, and returns the ids of its submission and its entry. */
async function grantNomination() {
  const nomination = await deps.saveAtDispatch({ id: anId("n", 1) });
  const id = await deps.drawProposal("lan", nomination, {
    number: "1",
    addressee: "Chủ tịch tỉnh",
  });
  await deps.request("lan", id, { fields: { how: "scan" } });
  await deps.uploadScan(id, "evidence");
  const fields = {
    number: "6/QĐ",
    date: "10/10/2022",
    issuer: "Cơ quan mẫu",
    granted: nomination.id,
  };
  await deps.request("lan", id, { fields });
  const before = (await deps.nominations.find(nomination.id))!;
  const after = { ...before, state: "closed", ending: "proposed" } as const;
  await deps.nominations.save({ before, after, events: [] });
  const [entryId = ""] = await listEntryIds(id);
  return { id, entryId, nomination };
}

it("no longer shows a nomination as granted once its entry is refused", async () => {
  const { id, entryId, nomination } = await grantNomination();
  const request = aSignedInRequest(signedInAs("hoa"), { params: { id: nomination.id } });
  const read = async () => parsePage(await showDossier(deps, request));
  expect((await read()).text).toContain("Xin chúc mừng");

  await refuse(entryId);
  const page = await read();
  const voided = "Đã hủy ghi nhận";
  expect(page.text).toContain(voided);
  expect(page.text).not.toContain("Xin chúc mừng");
  expect(page.links.map(({ href }) => href)).toContain(`/earlier-awards/${entryId}`);
  expect((await loadTasks(deps, signedInAs("hoa"))).sent).toMatchObject([{ voidedGrantId: entryId }]);
  expect(parsePage(await deps.request("lan", id)).text).toContain(voided);
});

it.each([
  ["refused", []],
  ["withdrawn", ["confirm"]],
])("tells the unit once that its announced grant was %s", async (state, actions) => {
  const { entryId } = await grantNomination();
  for (const action of actions) await answer(entryId, { action });
  const fields = { action: state === "refused" ? "refuse" : "withdraw", reason: "Đánh dấu nhầm tên này" };
  for (let press = 0; press < 2; press += 1) await answer(entryId, fields);
  expect(deps.mails.filter(({ kind }) => kind === "award-lost")).toMatchObject([
    { to: { personId: "hoa" }, summary: expect.stringContaining("Lý do: Đánh dấu nhầm tên này.") },
  ]);
});

it("drops a held announcement of a grant that is refused before the digest", async () => {
  const { entryId } = await grantNomination();
  await refuse(entryId);
  const held = deps.mails
    .filter(({ to, mayWait }) => to.personId === "hoa" && mayWait)
    .map((mail) => buildPendingMailRecord(mail, deps.clock.now()));
  expect(await selectOutdatedNews(deps, signedInAs("hoa"), held)).toMatchObject([{ kind: "grantor-answered" }]);
});

it("drops a held confirmation of an entry that is withdrawn before the digest", async () => {
  const { entryId } = await grantNomination();
  await answer(entryId, { action: "confirm" });
  await answer(entryId, { action: "withdraw", reason: "Đánh dấu nhầm tên này" });
  const held = deps.mails
    .filter(({ to, kind }) => to.personId === "lan" && kind === "earlier-award-answered")
    .map((mail) => buildPendingMailRecord(mail, deps.clock.now()));
  expect(held).toHaveLength(2);
  expect(await selectOutdatedNews(deps, signedInAs("lan"), held)).toMatchObject([
    { subject: expect.stringContaining("Đã xác nhận") },
  ]);
});

it("tells the present reviewer of a refused entry whose author has left", async () => {
  const [first = ""] = await commendThree();
  const roles = signedInAs("lan").seats.map((seat) => ({ ...seat, until: "2022-10-09" }));
  await deps.importRegistryFile(secondReviewerFile);
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await refuse(first);
  expect(deps.mails.filter(({ kind }) => kind === "earlier-award-answered")).toMatchObject([
    { to: { personId: "mai" } },
  ]);
});

it("follows the refusals of data format 5", async () => {
  const [first = "", ...others] = await commendThree();
  const { entryId, nomination } = await grantNomination();
  for (const id of [first, entryId])
    await deps.earlierAwards.save({ ...(await deps.earlierAwards.find(id))!, state: "refused" });
  const table = dynamoWorkTable(localConfig.tables.work);
  for (let run = 0; run < 2; run += 1) await followAnswers({ clock: deps.clock, table, scanner: scanFromStart() });
  expect(await listAsked()).toEqual([expect.toBeOneOf(others)]);
  expect((await deps.nominations.find(nomination.id))?.voidedGrantId).toBe(entryId);
});

it("emails an author only while they can open the record", async () => {
  const [first = "", second = ""] = await commendThree();
  const written = aNominationAtDispatch({ writing: { personId: "lan" } as never });
  const countMails = async () => [
    deps.mails.filter(({ kind }) => kind === "earlier-award-answered").length,
    (await buildMailsForWriter(deps, written, () => deps.mails[0]!)).length,
  ];
  await refuse(first);
  expect(await countMails()).toEqual([1, 1]);
  const roles = signedInAs("lan").seats.map((seat) => ({ ...seat, until: "2022-10-09" }));
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await refuse(second);
  expect(await countMails()).toEqual([1, 0]);
});

it("removes no page of an entry that was already sent", async () => {
  const [id = ""] = await commendThree();
  const { files } = (await deps.earlierAwards.find(id))!;
  expect((await withoutWrites(deps, () => answer(id, { remove: files[0]!.id }))).status).toBe(409);
});

it("lets the sweep void a nomination's grant if the refusal died after its save", async () => {
  const { entryId, nomination } = await grantNomination();
  const form = new URLSearchParams({ action: "refuse", reason: "Đánh dấu nhầm tên này" });
  const request = aSignedInRequest(signedInAs("desk"), { method: "POST", params: { id: entryId }, form });
  await cutOff(deps, "earlierAwards.save", (dying) => answerEntry(dying, request));
  await sweepLater(deps);
  expect(await deps.nominations.find(nomination.id)).toMatchObject({ voidedGrantId: entryId });
});
