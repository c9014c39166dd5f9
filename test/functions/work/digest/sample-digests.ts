import { buildPendingMailRecord } from "#functions/adapters/dynamodb/messaging/mail-outbox.ts";
import { withMailLayout } from "#functions/platform/mails/mail-body.ts";
import { groupTasks, type Task } from "#functions/who-may-act/asked/task.rules.ts";
import { buildDailyDigestMail } from "#functions/work/digest/daily-digest.mails.ts";
import { selectDailyDigest } from "#functions/work/digest/daily-digest.rules.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";

export const publicUrl = "https://suyton.example";
export const now = "2022-10-11T01:00:00.000Z";
export const to = { id: "hoa", name: "Lê Thị Hoa", email: "hoa@mau.example" };

/** Makes a task older than the last digest. */
export const old = { since: "2022-10-03T01:00:00.000Z" };

export const dueOn = (day: string) => ({ deadline: { due: `2022-10-${day}T16:59:59.999Z` } });

export const numbers = (length: number, from = 1) => Array.from({ length }, (_, index) => from + index);

export function aTask(kind: Task["kind"], number: number, fields: Partial<Task> & { name?: string } = {}): Task {
  const { name = `HTX Số ${number}`, ...rest } = fields;
  const id = anId("n", number);
  const nominee = { kind: "collective", name, organisationId: "htx-po-ko" } as const;
  return {
    kind,
    subject: { id, name, award: "FLAG_VCA" },
    nomination: aDraft({ id, nominee, visit: 1, dossierHash: "a".repeat(64) }),
    href: kind === "review" ? undefined : `/nominations/${id}`,
    responsible: [{ role: "reviewer", organisationId: "lm-kon-tum" }],
    isPassedOn: false,
    since: now,
    ...dueOn("20"),
    ...rest,
  };
}

export function digestOf(held: readonly Mail[], tasks: readonly Task[] = []): Mail {
  const digest = selectDailyDigest(groupTasks(tasks, now), { at: "2022-10-10T01:00:00.000Z" }, now);
  const records = held.map((mail) => buildPendingMailRecord({ ...mail }, now));
  return buildDailyDigestMail({ id: "daily-hoa", to, publicUrl, now, units: [] }, digest, records)!;
}

export const layOut = (mail: Mail) => withMailLayout(mail, "024 0000 0000", `${publicUrl}/privacy`);

export const countWords = (mail: Mail) => `${mail.subject} ${layOut(mail).text}`.split(/\s+/u).length;

export function countHtmlWords(mail: Mail): number {
  const shown = layOut(mail)
    .html.replace(/<head>.*<\/head>/su, "")
    .replaceAll(/<[^>]*>/gu, " ");
  return `${mail.subject} ${shown}`.trim().split(/\s+/u).length;
}

export const unwrap = ({ text }: Pick<Mail, "text">) => text.replaceAll(/\s+/gu, " ");

/** The names of the HTML's rows. */
export const listRowNames = ({ html }: Mail): string[] =>
  html.match(/(?<=<strong style="font-size[^>]*>)[^<]*/gu) ?? [];
