// @module-tag long

import { SESv2Client, SendEmailCommand } from "@aws-sdk/client-sesv2";
import { expect, it, onTestFinished, vi } from "vitest";
import { createAccess, operator } from "#infra/local/access.ts";
import { createFigureStore } from "#infra/local/host/monitoring/figures.ts";
import { createAlarmReporter } from "#infra/local/host/server/alarm-mails.ts";
import { readServerSettings } from "#infra/local/host/server/server-settings.ts";
import { createSmtpClient } from "#infra/local/host/server/smtp-client.ts";
import { startSmtpRelay } from "#infra/local/host/server/smtp-relay.ts";
import { frozenClock } from "#test/support/frozen-clock.ts";
import { startSmtpInbox } from "./smtp-inbox.ts";

const [from, to] = ["thu@suyton.example", "lan@coop.example"];
const subject = "Hồ sơ đề nghị khen thưởng ".repeat(30).trim();
const now = () => Date.parse("2026-03-02T02:00:00Z");

async function setUp(options?: Parameters<typeof startSmtpInbox>[0], sender = from) {
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const inbox = await startSmtpInbox(options);
  const clock = frozenClock(now());
  const env = { PUBLIC_URL: "http://localhost:3000", MAIL_FROM: sender, ALARM_EMAIL: to };
  const settings = readServerSettings({ ...env, SMTP_URL: inbox.url() });
  const smtp = createSmtpClient(settings.smtp);
  const access = createAccess("secret");
  const enqueue = vi.fn<(name: string, payload: string) => void>();
  const relay = await startSmtpRelay(smtp, { access, clock, enqueue }, 0);
  onTestFinished(async () => {
    smtp.close();
    await Promise.all([relay.close(), inbox.stop()]);
    printed.mockRestore();
  });
  const credentials = access.credentialsFor(operator);
  const ses = new SESv2Client({
    endpoint: relay.url,
    region: "local",
    credentials,
    maxAttempts: 1,
  });
  const send = (id = "review-1") =>
    ses.send(
      new SendEmailCommand({
        FromEmailAddress: from,
        Destination: { ToAddresses: [to] },
        Content: { Simple: { Subject: { Data: subject }, Body: { Text: { Data: "Kính gửi" } } } },
        EmailTags: [{ Name: "mail", Value: id }],
      }),
    );
  return {
    clock,
    inbox,
    enqueue,
    send,
    printed,
    reportAlarms: createAlarmReporter(smtp, settings),
  };
}

it("delivers a complete message once, however often it is asked", async () => {
  const { inbox, send } = await setUp();
  await Promise.all([send(), send()]);
  await send();
  const id = expect.stringMatching(/^<.+@suyton\.example>$/u) as string;
  expect(inbox.mails).toMatchObject([{ to, subject, id, at: "2026-03-02T02:00:00.000Z" }]);
  expect(inbox.mails[0]?.raw).not.toMatch(/.{999}/u);
});

it("gives an email the same Message-ID after a restart, and another email another", async () => {
  const [first, restarted] = [await setUp(), await setUp()];
  await first.send();
  await restarted.send();
  await restarted.send("review-2");
  const ids = [...first.inbox.mails, ...restarted.inbox.mails].map(({ id }) => id);
  expect(ids.map((id) => id === ids[0])).toEqual([true, true, false]);
  expect(ids[0]).not.toContain("review");
});

it("sends 40 emails through a server that allows three connections", async () => {
  const { inbox, send } = await setUp({ maxClients: 3 });
  await Promise.all(Array.from({ length: 40 }, (_, index) => send(`review-${index}`)));
  expect(inbox.mails).toHaveLength(40);
});

it.each([
  [to, 451, "MessageRejected"],
  [to, 530, "ServiceUnavailable"],
  [from, 550, "ServiceUnavailable"],
  [from, "550 5.4.5 Daily user sending limit exceeded", "ServiceUnavailable"],
  [to, "550 5.4.5 Daily user sending limit exceeded", "ServiceUnavailable"],
  ["DATA", "550 5.4.5 Daily user sending limit exceeded", "ServiceUnavailable"],
  [to, "452 4.2.2 Mailbox full", "MessageRejected"],
  [to, "554 5.7.1 Relay access denied", "MessageRejected"],
  [to, "550 5.1.8 Access denied, bad outbound sender", "MessageRejected"],
  [to, "550 5.1.0 Sender address rejected: User unknown", "MessageRejected"],
  [to, "550 Domain has exceeded the max emails per hour", "MessageRejected"],
  [to, "550 Sender verify failed", "MessageRejected"],
  [to, "550 Relay not permitted", "MessageRejected"],
  [to, "554 Transaction failed", "MessageRejected"],
  ["DATA", "554 5.2.2 Mailbox full", "MessageRejected"],
  ["DATA", "550 5.7.1 Message refused as spam", "MessageRejected"],
  ["DATA", "552 5.3.4 Message too big", "MessageRejected"],
  ["DATA", 550, "MessageRejected"],
])("leaves an email to the outbox when %s gets %s", async (address, status, name) => {
  const { inbox, send, enqueue, printed } = await setUp();
  inbox.refusals.set(address, status);
  await expect(send()).rejects.toMatchObject({ name });
  inbox.refusals.clear();
  await send();
  expect([inbox.mails.length, enqueue.mock.calls]).toEqual([1, []]);
  expect(printed.mock.calls.join(" ")).not.toContain("@");
});

it.each([
  [to, 550],
  [to, "550 No such user here"],
  [to, "550 Unknown user <relay.sender@quota.example>"],
  [to, "550 5.1.1 User unknown in relay recipient table"],
  [to, "556 5.1.10 Domain does not accept mail"],
  [to, "550 5.2.1 Mailbox disabled"],
  [to, "552 5.2.2 Mailbox over quota"],
  ["DATA", "550 5.1.1 User unknown"],
])("reports a bounce when %s gets %s", async (address, reply) => {
  const { inbox, send, enqueue } = await setUp();
  inbox.refusals.set(address, reply);
  await send();
  expect(enqueue.mock.calls).toEqual([["RecordBounce", expect.stringContaining("review-1")]]);
});

it("emails an alarm once, after the mail server is back, and never from a held copy", async () => {
  const { inbox, reportAlarms } = await setUp();
  const { record, figures } = createFigureStore(now);
  record("Errors");
  await reportAlarms(figures(), true);
  expect(inbox.mails).toEqual([]);
  record("ServerErrors");
  await inbox.stop();
  await reportAlarms(figures(), false);
  await inbox.restart();
  await reportAlarms(figures(), false);
  await reportAlarms(figures(), false);
  expect(inbox.mails).toMatchObject([{ to, subject: "Suy Tôn alarm: ServerErrors" }]);
  expect(inbox.mails[0]?.text).toContain('"An alarm arrived"');
});

it("emails an alarm from a sender whose name is an address", async () => {
  const { inbox, reportAlarms } = await setUp(undefined, "khen@thuong.example <khong-tra-loi@suyton.example>");
  const { record, figures } = createFigureStore(now);
  record("ServerErrors");
  await reportAlarms(figures(), false);
  expect(inbox.mails).toMatchObject([{ to, subject: "Suy Tôn alarm: ServerErrors" }]);
});

it("keeps an alarm's email until the sender's quota allows it", async () => {
  const { inbox, reportAlarms } = await setUp();
  const { record, figures } = createFigureStore(now);
  record("MailFailures");
  inbox.refusals.set("DATA", "550 5.4.5 Daily user sending limit exceeded");
  await reportAlarms(figures(), false);
  inbox.refusals.clear();
  await reportAlarms(figures(), false);
  expect(inbox.mails).toMatchObject([{ to, subject: "Suy Tôn alarm: BackgroundFailures" }]);
});

it("does not report a hold that go-live has ended", async () => {
  const { inbox, reportAlarms } = await setUp();
  const { record, figures } = createFigureStore(now);
  record("SendingHeld", 1);
  record("SendingHeld", 0);
  await reportAlarms(figures(), false);
  expect(inbox.mails).toEqual([]);
});
