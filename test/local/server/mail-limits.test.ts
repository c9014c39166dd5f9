// @module-tag long

import { expect, it, onTestFinished, vi } from "vitest";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { sendMail } from "#functions/jobs/email/send-mail.handler.ts";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { createAccess } from "#infra/local/access.ts";
import { readServerSettings } from "#infra/local/host/server/server-settings.ts";
import { createSmtpClient } from "#infra/local/host/server/smtp-client.ts";
import { startSmtpRelay } from "#infra/local/host/server/smtp-relay.ts";
import type { Outage } from "#schemas/runtime/operation.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { registrySheetDriver } from "#test/functions/registry/import/registry-sheet-fixture.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { postPledge, postSeason, serveKonTum } from "#test/support/announcements.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { createMailPorts } from "#test/support/real-outbox.ts";
import { startSmtpInbox } from "./smtp-inbox.ts";

const hourSeconds = 3_600;
const daySeconds = 86_400;
const hourlyLimit = 100;
/** The threshold of the alarm `OldestUnsentMailAge`. */
const maxUnsentSeconds = 7_200;

const [opening, pledge, newRole] = ["Nhận hồ sơ khen thưởng", "Đăng ký thi đua", "vai trò"];
const oneCodeAndVote = { codes: 1, ballots: 4 };

/** Starts a mail server that refuses more than `dailyLimit` emails in 24 hours, and discards an hour's excess. */
async function startLimitedInbox(now: () => string, dailyLimit: number) {
  const countLast = (seconds: number) => inbox.mails.filter(({ at }) => addSeconds(at, seconds) > now()).length;
  const refusal = Object.assign(new Error("5.4.5 Daily user sending limit exceeded"), { responseCode: 550 });
  const inbox = await startSmtpInbox(
    {
      onMailFrom: (_address, _session, done) => {
        done(countLast(daySeconds) < dailyLimit ? null : refusal);
      },
    },
    () => countLast(hourSeconds) >= hourlyLimit,
  );
  const countRoom = () => Math.min(dailyLimit - countLast(daySeconds), hourlyLimit - countLast(hourSeconds));
  return { ...inbox, countRoom };
}

/** Connects the real mailer, through the server's relay, to a limited mail server. */
async function startServer(dailyLimit: number, MAIL_DAILY_LIMIT = String(dailyLimit)) {
  const log = captureLog();
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const deps = await voteFixture({ flagsPerCluster: 3 });
  const inbox = await startLimitedInbox(deps.clock.now, dailyLimit);

  const env = { PUBLIC_URL: "http://localhost:3000", MAIL_FROM: "thu@suyton.example", SMTP_URL: inbox.url() };
  const settings = readServerSettings({ ...env, MAIL_DAILY_LIMIT });
  const smtp = createSmtpClient(settings.smtp);
  const clock = { now: () => Date.parse(deps.clock.now()) };
  // The fixture's credentials derive from this secret.
  const relay = await startSmtpRelay(
    smtp,
    { access: createAccess("a secret"), clock, enqueue: vi.fn<() => void>() },
    0,
  );
  vi.stubEnv("AWS_ENDPOINT_URL_SESV2", relay.url);
  Object.assign(deps, createMailPorts(deps, Number(settings.mailDailyLimit)));
  onTestFinished(async () => {
    vi.unstubAllEnvs();
    smtp.close();
    await Promise.all([relay.close(), inbox.stop(), deps.close()]);
    printed.mockRestore();
  });
  return { deps, inbox, countFailures: () => log.filter((line) => "MailFailures" in line).length };
}

type Server = Awaited<ReturnType<typeof startServer>>;

async function importCooperatives({ deps }: Server, count: number): Promise<void> {
  const sheets = registrySheetDriver(deps);
  const rows = Array.from({ length: count }, (_, index) => ({
    name: `HTX Mẫu số ${index}`,
    place: `thôn ${index}`,
    officers: "Y Lụa",
    emails: `can-bo-${index}@kontum.example`,
  }));
  const { path } = await sheets.upload("lan", rows);
  await sheets.review("lan", path, "Danh sách đầu tiên");
  await deps.registrySheets.resumeImport(60);
  await serveKonTum(deps, 0);
}

async function announceBoth({ deps }: Server): Promise<void> {
  await postPledge(deps, "2022-12-15");
  await postSeason(deps, "2022-12-15");
}

function wait({ deps }: Server, seconds: number): void {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
}

const measureUnsentSeconds = async ({ deps }: Server, outages: Outage[] = []) =>
  (await watchOperation(deps, { outages })).oldestUnsentMailSeconds;

/** Asks for a code and opens a vote. Returns what arrived of those two. */
async function sendUrgentMails({ deps, inbox }: Server) {
  const before = inbox.mails.length;
  const form = new URLSearchParams({ email: "lan@kontum.example" });
  await requestSignInCode(deps, aPageRequest({ method: "POST", form }));

  const number = (await deps.sessions.listUnfinished()).length + 1;
  await deps.nominate(number, "gia-lai");
  await deps.open(number, { nominations: [anId("n", number)], date: "2022-11-30" });
  await deps.steps.invite({ sessionId: anId("s", number), round: 1, taskToken: "token" });

  const arrived = inbox.mails.slice(before);
  return {
    codes: arrived.filter(({ subject }) => /mã đăng nhập/iu.test(subject)).length,
    ballots: arrived.filter(({ text }) => /\/ballot\/[\w-]{43}/u.test(text)).length,
  };
}

/**
 * Runs the queue each hour until it is empty. A code and ballots are sent at the worst time, just after a part of a
 * list. At the other hours they would spend the limit themselves, so the mail server is asked for its room.
 */
async function expectQueueToDrain(server: Server): Promise<void> {
  const { deps, inbox } = server;
  let sentBefore = 0;
  for (let hour = 0; (await deps.mailRecords.findOldestUnsentTime()) !== undefined; hour += 1) {
    expect(hour).toBeLessThan(7 * 24);
    wait(server, 60);
    expect(await measureUnsentSeconds(server)).toBeLessThan(maxUnsentSeconds);
    await sendMail(deps);

    expect(inbox.countRoom()).toBeGreaterThanOrEqual(oneCodeAndVote.codes + oneCodeAndVote.ballots);
    if (inbox.mails.length > sentBefore) expect(await sendUrgentMails(server)).toEqual(oneCodeAndVote);
    sentBefore = inbox.mails.length;
    wait(server, hourSeconds);
  }
  expect(server.countFailures()).toBe(0);
}

function expectEachOnce({ inbox }: Server, subjectPart: string, officerCount: number): void {
  const mails = inbox.mails.filter(({ subject, to }) => subject.includes(subjectPart) && to.startsWith("can-bo-"));
  expect([mails.length, new Set(mails.map(({ to }) => to)).size]).toEqual([officerCount, officerCount]);
}

it("keeps room for codes and ballots if a province imports its units and announces twice on its first day", async () => {
  const server = await startServer(60);
  await importCooperatives(server, 20);
  await announceBoth(server);

  await expectQueueToDrain(server);
  for (const subject of [newRole, pledge, opening]) expectEachOnce(server, subject, 20);
});

it("keeps that room, and raises no alarm, after the server was off for three days", async () => {
  const server = await startServer(30);
  await serveKonTum(server.deps, 22);
  await announceBoth(server);

  const from = server.deps.clock.now();
  wait(server, 3 * daySeconds);
  expect(await measureUnsentSeconds(server, [{ from, to: server.deps.clock.now() }])).toBe(0);

  await expectQueueToDrain(server);
  for (const subject of [pledge, opening]) expectEachOnce(server, subject, 20);
});

it("loses no email to a mailbox that discards all but 100 an hour", async () => {
  const server = await startServer(500);
  await serveKonTum(server.deps, 55);
  await announceBoth(server);

  await expectQueueToDrain(server);
  for (const subject of [pledge, opening]) expectEachOnce(server, subject, 53);
});

it("raises both alarms if the mail server is down when postponed emails are due", async () => {
  const server = await startServer(10);
  await serveKonTum(server.deps, 7);
  await postSeason(server.deps, "2022-12-15");
  server.inbox.refusals.set("DATA", 421);

  wait(server, daySeconds + 60);
  await sendMail(server.deps);
  expect(server.countFailures()).toBe(1);
  expect(await measureUnsentSeconds(server)).toBeGreaterThan(maxUnsentSeconds);
});

it("delivers no code or ballot if the setting is off, because the announcements spend the limit", async () => {
  const server = await startServer(10, "0");
  await serveKonTum(server.deps, 7);
  await announceBoth(server);
  wait(server, 60);
  expect(await sendUrgentMails(server)).toEqual({ codes: 0, ballots: 0 });
});
