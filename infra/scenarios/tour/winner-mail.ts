import type { Host } from "#infra/local/host/host-types.ts";
import { endOfDay, toLocalDate } from "#schemas/values/dates.ts";
import { nextWorkingTime } from "#schemas/values/working-days.ts";
import { closeBrowsers } from "../demo/browser.ts";
import { fetchEmailsTo } from "../demo/mailbox.ts";
import { advanceClockToInstant } from "../demo/scenario.ts";
import { actors, type Progress } from "./progress.ts";

/** Returns the mailbox's page of the email that tells the cooperative of its decision. */
export async function findWinnerMailPath(baseUrl: string, { nomination }: Progress): Promise<string | undefined> {
  const number = nomination?.decision?.number;
  if (number === undefined) return undefined;
  const mails = await fetchEmailsTo(baseUrl, actors.submit, { limit: 100 });
  const mail = mails.findLast(({ text }) => text.includes(number));
  return mail && `/_local/mail/${mail.id}`;
}

/** The news travels in the daily email, which the sweep sends once a day, and only in working hours. Idempotent. */
export async function notifyWinner(host: Host, progress: Progress): Promise<void> {
  if (!progress.nomination?.decision) return;
  await sweep(host);
  if ((await findWinnerMailPath(host.url, progress)) !== undefined) return;

  const today = toLocalDate(new Date(host.clock.now()).toISOString());
  await advanceClockToInstant(host.url, nextWorkingTime(endOfDay(today)));
  closeBrowsers();
  await sweep(host);
}

async function sweep(host: Host): Promise<void> {
  await host.settled();
  await host.invoke("SweepDeadlines", {});
  await host.settled();
}
