import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { workDependencies } from "#functions/work/records/work-deps.ts";
import { ScheduledEvent, SendMailOutput } from "#schemas/runtime/steps.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { refreshQueuedMail } from "./refresh-queued-mail.ts";

const dependencies = [...workDependencies, providers.mailer, providers.ownAlliance, providers.publicUrl];

/** A run usually ends before the next begins, so that the two do not compete for SES's rate. */
const budgetSeconds = 50;

/** Sends the emails that their callers left in the outbox. Idempotent, and safe to run concurrently. */
export async function sendMail(deps: DepsFrom<typeof dependencies>): Promise<SendMailOutput> {
  const deadline = addSeconds(deps.clock.now(), budgetSeconds);
  const mails = await deps.mailer.retryPending((mail, queuedAt) => refreshQueuedMail(deps, mail, queuedAt), {
    backsOff: true,
    isOutOfTime: () => deps.clock.now() >= deadline,
  });
  return { mails };
}

export const handler = step({
  name: "send-mail",
  input: ScheduledEvent,
  output: SendMailOutput,
  run: inject(dependencies, sendMail),
});
