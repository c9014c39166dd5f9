import * as providers from "#functions/adapters/providers.ts";
import { resentLinkMail } from "#functions/auth/resent-link.mails.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { TaskRow } from "#functions/who-may-act/asked/task.rules.ts";
import { dailyDigestId } from "#functions/work/digest/daily-digest.mails.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { workDependencies } from "#functions/work/records/work-deps.ts";
import { rowTitle } from "#functions/work/row-text.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findLinkedRow, loadOwnLinks } from "./own-links.ts";
import type { ResendOutcome } from "./resend-outcome.rules.ts";

export const resendDependencies = [
  ...workDependencies,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.publicUrl,
  providers.webSessions,
];
export type ResendDeps = DepsFrom<typeof resendDependencies>;

const maxRequestsPerHour = 5;
/** A row of many items gets one email for each of the most urgent. */
const maxMailsPerRequest = 5;

/**
 * Emails a person new links for one of their own tasks, at their registered address. The email ids include the minute,
 * so a form that arrives twice sends once.
 */
export async function resendLinks(deps: ResendDeps, viewer: Viewer, form: URLSearchParams): Promise<ResendOutcome> {
  const { person } = viewer;
  const task = await findLinkedRow(deps, viewer, form);
  if (!task) return "gone";
  if (!(await deps.webSessions.tryConsumeRateLimit(`resend ${person.id}`, maxRequestsPerHour))) return "tooOften";
  const now = deps.clock.now();
  const minute = now.slice(0, 16).replaceAll(/\D/gu, "");
  if (task.kind === "review") {
    await sendDailyDigestNow(deps, person, minute);
    return checkDelivery(deps, [`${dailyDigestId(person.id, toLocalDate(now))}-${minute}`]);
  }
  const mails = await buildMails(deps, viewer, task, minute);
  await deps.mailer.send(...mails);
  const ids = mails.map(({ id }) => id);
  if (ids.length === 0) return "gone";
  const outcome = await checkDelivery(deps, ids);
  return outcome === "sent" && task.tasks.length > maxMailsPerRequest ? "sentFirst" : outcome;
}

const checkDelivery = async ({ mailRecords }: ResendDeps, ids: readonly string[]): Promise<ResendOutcome> =>
  (await mailRecords.findMany(ids)).every(({ state }) => state === "sent") ? "sent" : "queued";

async function buildMails(deps: ResendDeps, viewer: Viewer, { tasks }: TaskRow, minute: string): Promise<Mail[]> {
  const { hasher, publicUrl } = deps;
  const perTask = tasks.slice(0, maxMailsPerRequest).map(async (task) =>
    (await loadOwnLinks(deps, viewer, task)).map((link) => {
      const key = hasher(`${link.purpose} ${link.subjectId} ${link.personId} ${link.occasion}`);
      const id = `link-resent-${minute}-${key.slice(0, 32)}`;
      const title = rowTitle({ ...task, tasks: [task], hasMore: false }, "vi");
      return resentLinkMail({ id, publicUrl, name: viewer.person.name, title, due: task.deadline?.due }, link);
    }),
  );
  return (await Promise.all(perTask)).flat();
}
