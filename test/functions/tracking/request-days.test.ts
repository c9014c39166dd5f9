// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { remindHolder } from "#functions/desk/actions/remind-holder.handler.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { sendDailyDigestNow, sendDailyDigestsForHeldMails } from "#functions/work/digest/send-daily-digest.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { type RealOutbox, startRealOutbox } from "#test/support/real-outbox.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;
let outbox: RealOutbox;

beforeEach(async () => {
  deps = await deskFixture(undefined, meter.through);
  outbox = await startRealOutbox(deps);
  Object.assign(deps, outbox.ports);
});
afterEach(async () => {
  await outbox.close();
  await deps.close();
});

const monday = "2022-10-10T03:00:00.000Z";
const goToDay = (day: number, hours = 0) => {
  deps.setNow(addSeconds(monday, day * 86_400 + hours * 3_600));
};
const lan = signedInAs("lan").person;
const notYet = "Chưa có. Các thư đã gửi chỉ báo việc khác";

const openDossier = (number: number, who: string) =>
  showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id: anId("n", number) } }));

async function readRow(number = 1, who = "admin"): Promise<string | undefined> {
  const rows = parse(String((await openDossier(number, who)).body)).querySelectorAll(".trace dl > div");
  return rows.find(({ text }) => text.startsWith("Thư báo việc này"))?.querySelector("dd")?.text;
}

/** The reviews open before working hours, so no digest announces them. */
async function nominateUnannounced(...numbers: number[]) {
  goToDay(0, -6);
  for (const number of numbers) await deps.nominate(number);
  goToDay(0);
}

async function remindOf(number: number) {
  const nomination = await deps.nomination(number);
  const form = new URLSearchParams({ form: nominationFormId(nomination) });
  const params = { id: nomination.id };
  await remindHolder(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", params, form }));
}

const aMail = (fields: Partial<Mail>, personId = "lan"): Mail => ({
  id: `mail-${personId}-${Date.parse(deps.clock.now())}`,
  kind: "daily",
  to: { personId, name: personId, email: `${personId}@mau.example` },
  subject: "Tin",
  text: "Tin.",
  html: "<p>Tin.</p>",
  about: [personId],
  ...fields,
});

async function sendNewsOnly() {
  await deps.mailer.send(aMail({ kind: "notice", about: [], mayWait: true }));
  await sendDailyDigestsForHeldMails(deps, () => false);
}

it("gives the days of the digests and reminders that asked for the dossier, and not of other news", async () => {
  await deps.nominate(1);
  goToDay(1);
  await sendNewsOnly();
  goToDay(2);
  await sendDailyDigestNow(deps, lan);
  await remindOf(1);
  goToDay(3);
  await remindOf(1);

  expect(outbox.sent.filter(({ to }) => to === lan.email)).toHaveLength(5);
  expect(await readRow()).toBe("10/10/2022, 12/10/2022, 13/10/2022");
  expect(await readRow(1, "hoa")).toBeUndefined();
});

it("says so if the emails that left asked only for other dossiers", async () => {
  await nominateUnannounced(1);
  await deps.mailer.send(aMail({ asked: { ids: anId("n", 2), queues: [] } }));
  expect(await readRow()).toBe(notYet);
});

it("does not count a reminder of another dossier", async () => {
  await nominateUnannounced(1, 2);
  await remindOf(2);
  expect([await readRow(1), await readRow(2)]).toEqual([notYet, "10/10/2022"]);
});

it("counts the email that returned the dossier", async () => {
  const before = await deps.nominate(1);
  const holder = { role: "officer", organisationId: before.ownerId } as const;
  const stage = { ...(await deps.stage(1)), kind: "revision", holder } as const;
  await deps.nominations.save({ before, after: { ...before, state: "returned", holder }, stage, events: [] });
  await deps.mailer.send(aMail({ kind: "returned", about: [before.id] }, "hoa"));
  expect(await readRow()).toBe("10/10/2022");
});

it("has no row for an email of an earlier release, and then does not call its days complete", async () => {
  await nominateUnannounced(1);
  await deps.mailer.send(aMail({}));
  expect(await readRow()).toBeUndefined();

  goToDay(1);
  await sendDailyDigestNow(deps, lan);
  expect(await readRow()).toMatch(/^11\/10\/2022\. .*có thể còn thư khác/u);
});

it("counts an email on the day on which it left, and not once it has bounced", async () => {
  outbox.service.isDown = true;
  await deps.nominate(1);
  expect(await readRow()).toBeUndefined();

  outbox.service.isDown = false;
  goToDay(1);
  await sendMail(deps);
  expect(await readRow()).toBe("11/10/2022");

  await recordBounce(deps, { mailId: outbox.sent.find(({ to }) => to === lan.email)!.id });
  expect(await readRow()).toBeUndefined();
});

it("counts a digest for the dossiers of a long queue that it only added up", async () => {
  await nominateUnannounced(...Array.from({ length: 62 }, (_, index) => index + 1));
  await sendDailyDigestNow(deps, lan);

  const [digest] = (await deps.mailRecords.listLatestBySubject(lan.id)).items;
  expect(digest?.asked?.ids.split(" ")).toHaveLength(60);
  expect(digest?.asked?.ids).not.toContain(anId("n", 51));
  expect(await readRow(51)).toBe("10/10/2022");
});

it("says that earlier days are cut, but only if they belong to this work", async () => {
  await deps.nominate(1);
  for (let hour = 1; hour <= 20; hour += 1) {
    goToDay(0, hour);
    await deps.mailer.send(aMail({ asked: { ids: "", queues: [] } }));
  }
  expect(await readRow()).toMatch(/^Không có trong các thư gần đây/u);

  goToDay(2);
  await deps.nominate(2);
  expect(await readRow(1)).toMatch(/^12\/10\/2022\. Chỉ tính các thư gần đây/u);
  expect(await readRow(2)).toBe("12/10/2022");
});

it("names each holder, and stays within the read budget if every email asked for 500 dossiers", async () => {
  const people = [{ id: "minh", name: "A Minh", email: "minh@kon-tum.example" }];
  const roles = [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "minh", from: "2021-01-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ people, roles }));
  await nominateUnannounced(1);
  const asked = { ids: Array.from({ length: 500 }, (_, index) => anId("n", index + 1)).join(" "), queues: [] };
  for (let day = 0; day < 21; day += 1) {
    goToDay(day);
    await deps.mailer.send(aMail({ kind: "reminder", asked }), aMail({ kind: "reminder", asked }, "minh"));
  }

  const row = await readRow();
  for (const name of ["Y Lan", "A Minh"]) expect(row).toContain(`${name}: 11/10/2022, `);
  const reads = await meter.measure(() => withRequestCache(() => openDossier(1, "admin")));
  expect(reads.requests).toBeLessThanOrEqual(pageReadBudget.requests);
  expect(reads.kilobytes).toBeLessThanOrEqual(pageReadBudget.kilobytes);
});
