// @module-tag premerge

import { buffer } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { sesMailer } from "#functions/adapters/ses/ses-mailer.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import { addSeconds, secondsBetween } from "#schemas/values/dates.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
let ses: Awaited<ReturnType<typeof startLoopbackServer>>;
/** The ids of the emails that SES was asked for, and of those that it accepted. */
let asked: string[];
let accepted: string[];
/** Returns the name of SES's error, if it gives one. */
let answer: (id: string) => string | undefined;

beforeEach(async () => {
  deps = await storedFixture();
  [asked, accepted, answer] = [[], [], () => undefined];
  ses = await startLoopbackServer(async (request, response) => {
    const { EmailTags } = JSON.parse(String(await buffer(request))) as { EmailTags: [{ Value: string }] };
    const error = answer(EmailTags[0].Value);
    asked.push(EmailTags[0].Value);
    if (error === undefined) accepted.push(EmailTags[0].Value);
    response.writeHead(error === undefined ? 200 : 400, { "x-amzn-errortype": error ?? "" }).end("{}");
  });
  vi.stubEnv("AWS_ENDPOINT_URL_SESV2", ses.url);
  captureLog();
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await Promise.all([ses.close(), deps.close()]);
});

const table = () => dynamoWorkTable(localConfig.tables.work);
const wait = (seconds: number) => {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
};

/** The mailer of a function that has just started. */
const newMailer = () =>
  sesMailer(
    table(),
    { ...deps, sign: kmsRecordSigner(localConfig.keys.access) },
    { from: "Suy Tôn <suy-ton@vca.example>", helpLine: "024", privacyUrl: "https://suyton.example/privacy" },
  );
const runSendMail = () => sendMail({ ...deps, mailer: newMailer() });
const runSweep = () => sweepDeadlines({ ...deps, mailer: newMailer() });

const aMail = (name: string, kind: Mail["kind"] = "pledge-asked"): Mail => ({
  id: `mail-to-${name}`,
  kind,
  subject: "Mời đăng ký",
  text: "Mở trang.",
  html: "<p>Mở trang.</p>",
  to: { personId: `person-${name}`, name: "Y Lan", email: `${name}@kon-tum.example` },
  about: [],
});
const aList = (length: number) => Array.from({ length }, (_, index) => aMail(`officer-${index}`));
const idsOf = (mails: readonly Mail[]) => mails.map(({ id }) => id).toSorted();

/** Such a row has no `version`, like every row that an earlier release queued. */
const queue = (...mails: Mail[]) => table().write(buildOutboxWrites(mails, deps.clock.now()));

it.each([0.2, 0.9, 1.5])(
  "ends a call within ten seconds if an email takes %d s, and sends the rest",
  async (seconds) => {
    const [list, start] = [aList(40), deps.clock.now()];
    answer = () => {
      deps.setNow(new Date(Date.parse(deps.clock.now()) + seconds * 1_000).toISOString());
      return undefined;
    };
    await newMailer().send(...list);
    expect(secondsBetween(start, deps.clock.now())).toBeLessThanOrEqual(8);
    expect(accepted.length).toBeLessThan(list.length);
    wait(15);
    await runSendMail();
    await runSendMail();
    expect(accepted.toSorted()).toEqual(idsOf(list));
  },
);

it("leaves a new email to its caller for 15 seconds", async () => {
  await queue(aMail("lan"));
  wait(14);
  expect(await runSendMail()).toEqual({ mails: 0 });
  wait(1);
  expect(await runSendMail()).toEqual({ mails: 1 });
  expect(accepted).toEqual(["mail-to-lan"]);
});

it("sends a receipt before an older list, and stops after 50 seconds", async () => {
  await queue(...aList(10));
  wait(60);
  await queue(aMail("voter", "ballot-receipt"));
  wait(60);
  answer = () => {
    wait(10);
    return undefined;
  };
  expect(await runSendMail()).toEqual({ mails: 5 });
  expect(accepted[0]).toBe("mail-to-voter");
});

it("sends an email once although a page, a step, the sweep and two runs try it", async () => {
  const mail = aMail("lan");
  await queue(mail);
  wait(20);
  await Promise.all([newMailer().sendQueued(mail), newMailer().send(mail), runSweep(), runSendMail(), runSendMail()]);
  expect(accepted.filter((id) => id === mail.id)).toHaveLength(1);
});

it("stores and sends only the missing emails of a list that is sent again", async () => {
  const list = aList(30);
  await newMailer().send(...list.slice(3, 7));
  await newMailer().send(...list);
  expect(accepted.toSorted()).toEqual(idsOf(list));
});

it("ends a run at an outage, and sends everything a minute after it", async () => {
  const list = aList(12);
  answer = () => "SendingPausedException";
  await newMailer().send(...list);
  wait(60);
  await runSendMail();
  expect(asked).toHaveLength(6);
  answer = () => undefined;
  wait(60);
  await runSendMail();
  expect(accepted.toSorted()).toEqual(idsOf(list));
});

it("sends a list behind three emails that always fail like an outage", async () => {
  await queue(...["a", "b", "c"].map((name) => aMail(`stuck-${name}`)));
  wait(1);
  const list = aList(5);
  await queue(...list);
  answer = (id) => (id.includes("stuck") ? "ServiceUnavailable" : undefined);
  for (let run = 0; run < 7; run += 1) {
    wait(60);
    await runSendMail();
  }
  expect(accepted.toSorted()).toEqual(idsOf(list));
});

it.each([
  [20, 60],
  [2_400, 600],
  [86_400, 3_600],
])("retries an email that failed at the age of %d s after %d s", async (ageSeconds, waitSeconds) => {
  await queue(aMail("lan"));
  answer = () => "MessageRejected";
  const counts = [];
  for (const seconds of [ageSeconds, waitSeconds - 1, 1]) {
    wait(seconds);
    await runSendMail();
    counts.push(asked.length);
  }
  expect(counts).toEqual([1, 1, 2]);
});

it("lets the sweep retry an old email after a minute", async () => {
  await queue(aMail("lan"));
  wait(86_400);
  answer = () => "MessageRejected";
  await runSendMail();
  answer = () => undefined;
  wait(60);
  expect(await runSweep()).toMatchObject({ mails: 1 });
});

it("sends no email that was never stored, and stores none", async () => {
  const mailer = newMailer();
  expect(await mailer.sendQueued(aMail("lan"))).toBe(false);
  expect([asked, await mailer.has("mail-to-lan")]).toEqual([[], false]);
});

it("never stores the secret in a caller's copy", async () => {
  const stored = aMail("voter", "ballot-receipt");
  await queue(stored);
  answer = () => "MessageRejected";
  await newMailer().sendQueued({ ...stored, text: "Mã biên nhận" });
  expect(await table().get(MailRecord, keys.mail(stored.id))).toMatchObject({ version: 1, waiting: stored });
});
