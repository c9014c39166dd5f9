// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { buildOutboxWrites } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { sesMailer } from "#functions/adapters/ses/ses-mailer.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { createSweep, stepBudgetSeconds } from "#functions/jobs/sweep-steps.ts";
import { manifest } from "#functions/manifest.ts";
import type { Mailer } from "#functions/ports/mail.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { anId } from "#test/support/a-session.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const spendSeconds = (seconds: number) => {
  deps.setNow(addSeconds(deps.clock.now(), seconds));
};

const aQueuedMail = (number: number): Mail => ({
  id: `queued-mail-${number}`,
  kind: "review-asked",
  subject: "Cần ý kiến",
  text: "Mở hồ sơ.",
  html: "<p>Mở hồ sơ.</p>",
  to: { personId: `person-${number}`, name: "Y Lan", email: `lan${number}@kon-tum.example` },
  about: [],
});

it("sends reminders and restarts workflows although 10,000 emails are queued", async () => {
  await deps.nominate(1);
  await deps.nominate(2);
  deps.engine.states.set(anId("n", 2), "ended");
  const table = dynamoWorkTable(localConfig.tables.work);
  for (let first = 0; first < 10_000; first += 100) {
    const mails = Array.from({ length: 100 }, (_, index) => aQueuedMail(first + index));
    await table.write(buildOutboxWrites(mails, deps.clock.now()));
  }
  const { clock, operation, ownAlliance, random } = deps;
  const outbox = sesMailer(
    table,
    { clock, operation, ownAlliance, random, sign: kmsRecordSigner(localConfig.keys.access) },
    {
      from: "Suy Tôn <suy-ton@vca.example>",
      helpLine: "024",
      privacyUrl: "https://suyton.example/privacy",
    },
  );
  // Each email takes two seconds and is then dropped, so the test needs no mail service.
  const retryPending: Mailer["retryPending"] = (_refresh, options) =>
    outbox.retryPending(() => {
      spendSeconds(2);
      return Promise.resolve(undefined);
    }, options);
  const start = "2022-10-17T03:00:00.000Z";
  deps.setNow(start);
  const remindersBefore = deps.tokens("lan").length;
  const lines = captureLog();

  const totals = await sweepDeadlines({ ...deps, mailer: { ...deps.mailer, retryPending } });

  expect(totals).toMatchObject({ mails: 63, looked: 2, restarted: 1, failed: 0 });
  expect(deps.tokens("lan")).toHaveLength(remindersBefore + 1);
  expect(deps.clock.now() < addSeconds(start, manifest.SweepDeadlines.timeout)).toBe(true);
  expect(lines.filter(({ level }) => level === "WARN")).toMatchObject([
    { message: "Sweep step ran out of time", step: "Send waiting emails" },
  ]);
});

it("stops a slow step at its budget, and gives the next step all of its own", async () => {
  const records = Array.from({ length: 100 }, (_, index) => ({ id: String(index) }));
  const { runStep } = createSweep(deps.clock);
  const takeOneSecond = () => {
    spendSeconds(1);
    return Promise.resolve(true);
  };
  captureLog();
  for (const name of ["Remind of votes", "Reconcile sessions"] as const) {
    const done = await runStep(name, ({ attemptEach }) => attemptEach(name, records, takeOneSecond));
    expect(done).toHaveLength(stepBudgetSeconds[name]);
  }
});

it("leaves a tenth of the function's timeout for batches that run over", () => {
  const total = Object.values<number>(stepBudgetSeconds).reduce((sum, seconds) => sum + seconds);
  expect(total).toBeLessThanOrEqual(manifest.SweepDeadlines.timeout * 0.9);
});
