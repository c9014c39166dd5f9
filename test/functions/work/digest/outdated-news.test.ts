import { expect, it, onTestFinished } from "vitest";
import { buildPendingMailRecord } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { selectOutdatedNews } from "#functions/work/digest/outdated-news.ts";
import { findButtonPath } from "#functions/work/digest/stored-notice.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { now } from "./sample-digests.ts";
import { buildSampleNotices } from "./sample-notices.ts";

const notices = buildSampleNotices();
const paper = { number: "12/QĐ-UBND", date: "2022-10-10", issuer: "UBND tỉnh Kon Tum" };
const awarded = { state: "closed", ending: "decided" };
const refused = { state: "closed", ending: "proposed", grantorAnswer: paper };
const dossiers: Record<string, object> = {
  draft: {},
  awarded,
  refused,
  revoked: { ...awarded, amended: { act: "revoke", number: "09/QĐ-LMHTXVN", date: "2022-10-10" } },
  "corrected to a grant": { ...refused, correction: { name: "HTX Số 1", award: "FLAG_VCA" } },
};

async function startWith(dossier = {}) {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  await deps.nominations.save({ after: aDraft({ id: anId("n", 1), ...dossier }), events: [] });
  return deps;
}

async function isTold(deps: Awaited<ReturnType<typeof startWith>>, personId: string, notice: Mail) {
  const outdated = await selectOutdatedNews(deps, signedInAs(personId), [buildPendingMailRecord(notice, now)]);
  return outdated.length === 0;
}

it.each([
  ["ended decided", "awarded", true],
  ["ended decided", "revoked", false],
  ["amended revoke", "revoked", true],
  ["not granted", "refused", true],
  ["not granted", "corrected to a grant", false],
  ["answer corrected", "corrected to a grant", true],
  ["draft complete", "draft", true],
  ["draft complete", "awarded", false],
])("tells “%s” of a dossier that is now %s: %s", async (kind, state, expected) => {
  expect(await isTold(await startWith(dossiers[state]), "hoa", notices[kind])).toBe(expected);
});

it("tells a province of its awards although the first of them is revoked", async () => {
  const result = { outcome: "awarded", nominationIds: [anId("n", 1), anId("n", 2)] };
  expect(await isTold(await startWith(dossiers.revoked), "lan", { ...notices["province awarded"], result })).toBe(true);
});

it.each([
  ["waiting", true],
  ["withdrawn", false],
])("asks the desk to take over an entry that is now %s: %s", async (state, expected) => {
  const deps = await startWith();
  await deps.enterEarlierAward(1, { state });
  expect(await isTold(deps, "desk", notices["entry take-over"])).toBe(expected);
});

it.each([
  ["draft missed", "hoa"],
  ["draft abandoned", "hoa"],
  ["season missed", "desk"],
])("tells “%s” only if the season has not been extended since", async (kind, personId) => {
  const deps = await startWith();
  const lastDay = { seasonId: "nam-2022", closes: "2022-12-31" };
  expect(await isTold(deps, personId, { ...notices[kind], lastDay })).toBe(true);
  expect(await isTold(deps, personId, notices[kind])).toBe(false);
});

it.each([
  ["lan", true],
  ["binh", false],
  ["hoa", false],
])("tells of an amendment in a province's register only its reviewers: %s", async (personId, expected) => {
  const deps = await startWith(dossiers.awarded);
  await deps.awaitSignature(1);
  expect(await isTold(deps, personId, notices["province correct"])).toBe(expected);
});

it("drops a province's notice of awards for a former reviewer who is still the awardee's officer", async () => {
  expect(await isTold(await startWith(dossiers.awarded), "hoa", notices["province awarded"])).toBe(false);
});

it("tells an officer of another unit nothing whose page would refuse her", async () => {
  const deps = await startWith(dossiers.awarded);
  const stranger = { person: signedInAs("khac").person, seats: [{ role: "officer", organisationId: "htx-khac" }] };
  await deps.enterEarlierAward(1);
  await deps.waitAt(2, "council-vote");
  await deps.open(1, {}, "council");

  const held = Object.values(notices).map((notice) => buildPendingMailRecord(notice, now));
  const outdated = await selectOutdatedNews(deps, stranger, held);
  const told = held.filter((record) => record.waiting.mayWait && !outdated.includes(record));
  const publicPage = /^\/($|verify\/|receipts\?)/u;
  expect(told.map(({ waiting }) => findButtonPath(waiting)).filter((path) => !publicPage.test(path))).toEqual([]);
});

it("tells the reviewer of a merged alliance of her former province's awards", async () => {
  const deps = await startWith(dossiers.awarded);
  const former = await deps.registry.findOrganisation(aDraft().allianceId);
  const merged = { ...former, id: "lien-minh-hop-nhat", province: "Hợp Nhất", predecessors: [former.id] };
  await deps.importRegistryFile(RegistryFile.parse({ organisations: [merged] }));
  const reviewer = { person: signedInAs("lan").person, seats: [{ role: "reviewer", organisationId: merged.id }] };

  const held = [buildPendingMailRecord(notices["province awarded"], now)];
  expect(await selectOutdatedNews(deps, reviewer, held)).toEqual([]);
});

it.each([
  ["a draft", {}, true],
  ["answered too", dossiers.awarded, false],
])("reminds of a people list whose first dossier is withdrawn, and whose second is %s", async (_, second, expected) => {
  const listId = anId("l", 1);
  const deps = await startWith({ listId, state: "closed", ending: "withdrawn" });
  await deps.nominations.save({ after: aDraft({ id: anId("n", 2), listId, ...second }), events: [] });
  expect(await isTold(deps, "hoa", notices["draft list"])).toBe(expected);
});
