// @module-tag premerge

import { expect, it, onTestFinished, vi } from "vitest";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.ts";
import { sendMail } from "#functions/jobs/email/send-mail.ts";
import { createAccess } from "#infra/local/access.ts";
import { readServerSettings } from "#infra/local/host/server/server-settings.ts";
import { createSmtpClient } from "#infra/local/host/server/smtp-client.ts";
import { startSmtpRelay } from "#infra/local/host/server/smtp-relay.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { postPledge, postSeason, serveKonTum } from "#test/support/announcements.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { createMailPorts } from "#test/support/real-outbox.ts";
import { startSmtpInbox } from "./smtp-inbox.ts";

const quota = 60;
const officers = 40;
const daySeconds = 86_400;

/** Announces a season and a pledge through a mail server that accepts `quota` emails in any 24 hours. */
async function announceBoth(MAIL_DAILY_LIMIT: string) {
  captureLog();
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const deps = await voteFixture({ flagsPerCluster: 3 });
  await serveKonTum(deps, officers);

  const listLastDay = () => inbox.mails.filter(({ at }) => addSeconds(at, daySeconds) > deps.clock.now());
  const refusal = Object.assign(new Error("5.4.5 Daily user sending limit exceeded"), { responseCode: 550 });
  const inbox = await startSmtpInbox({
    onMailFrom: (_address, _session, done) => {
      done(listLastDay().length < quota ? null : refusal);
    },
  });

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

  await postSeason(deps, "2022-12-15");
  await postPledge(deps, "2022-12-15");

  const wait = (seconds: number) => {
    deps.setNow(addSeconds(deps.clock.now(), seconds));
  };
  /** Lets the queue send what is due, then asks for a code and opens a vote. Returns what arrived of those two. */
  const playDay = async (day: number) => {
    wait(60);
    await sendMail(deps);
    const before = inbox.mails.length;

    wait(60);
    const form = new URLSearchParams({ email: "lan@kontum.example" });
    await requestSignInCode(deps, aPageRequest({ method: "POST", form }));
    await deps.nominate(day, "gia-lai");
    await deps.open(day, { nominations: [anId("n", day)] });
    await deps.steps.invite({ sessionId: anId("s", day), round: 1, taskToken: "token" });
    wait(daySeconds - 120);

    const arrived = inbox.mails.slice(before);
    return {
      codes: arrived.filter(({ subject }) => /mã đăng nhập/iu.test(subject)).length,
      ballots: arrived.filter(({ text }) => /\/ballot\/[\w-]{43}/u.test(text)).length,
    };
  };
  const listReaders = (start: string) =>
    inbox.mails.filter(({ subject }) => subject.startsWith(start)).map(({ to }) => to);
  return { playDay, listReaders };
}

it("delivers a code and the ballots on each day of two announcements, and both to every officer once", async () => {
  const { playDay, listReaders } = await announceBoth(String(quota));
  for (const day of [1, 2, 3]) expect({ day, ...(await playDay(day)) }).toEqual({ day, codes: 1, ballots: 4 });

  for (const subject of ["Nhận hồ sơ khen thưởng", "Đăng ký thi đua"]) {
    const readers = listReaders(subject).filter((to) => to.startsWith("can-bo-"));
    expect([readers.length, new Set(readers).size]).toEqual([officers - 2, officers - 2]);
  }
});

it("delivers neither on the first day if the setting is off, because the announcements spend the quota", async () => {
  const { playDay } = await announceBoth("0");
  expect(await playDay(1)).toEqual({ codes: 0, ballots: 0 });
});
