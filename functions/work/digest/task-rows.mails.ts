import { decisionCaption } from "#functions/decisions/document/decision-names.rules.ts";
import { describeLastChance } from "#functions/nominations/dossier/nomination.messages.ts";
import { submittedListId } from "#functions/nominations/people-list/people-list.rules.ts";
import { buildReviewPath, urgencyForDueDate } from "#functions/nominations/stages/waiting.rules.ts";
import type { MailRow } from "#functions/platform/mails/mail-body.ts";
import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import { dueOf, isLate, sortByDeadline, type Task, type TaskRow } from "#functions/who-may-act/asked/task.rules.ts";
import { linkTokenPlaceholder } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { findCause, findCouncilNote, rowTitle, shorten, subjectName } from "../row-text.rules.ts";
import { isDossierWork, type TaskList } from "./daily-digest.rules.ts";
import type { DigestRow } from "./row-lists.mails.ts";

export type RowFacts = {
  readonly publicUrl: string;
  readonly now: Instant;
  /** The units of the returned dossiers. */
  readonly units: readonly Organisation[];
};

/** Builds a row for each dossier, people list and group of other work, earliest deadline first. */
export function buildTaskRows({ rows, news, arrivals }: TaskList, facts: RowFacts): DigestRow[] {
  const { publicUrl, now } = facts;
  const dossiers = rows.filter(isDossierWork).flatMap(({ tasks }) => tasks);
  const hasOlderDossiers = dossiers.some((task) => !arrivals.includes(task));
  const entries = rows.flatMap((row) => (isDossierWork(row) ? splitByDossier(row) : row));
  const hasNews = ({ tasks }: TaskRow) => tasks.some((task) => news.includes(task));

  return sortByDeadline(entries).map((entry) => ({
    ...(isDossierWork(entry) ? describeDossier(entry, facts) : describeOtherWork(entry)),
    url: publicUrl + findPath(entry),
    deadline: describeDeadline(entry, now),
    council: findCouncilNote(entry, "vi"),
    isLate: isLate(entry, now),
    hasNews: hasNews(entry),
    isNew: hasOlderDossiers && entry.tasks.some((task) => arrivals.includes(task)),
  }));
}

const findListId = ({ nomination }: Task): string | undefined => nomination && submittedListId(nomination);

/** A people list is answered together, so it stays one row. */
function splitByDossier({ tasks, hasMore }: TaskRow): TaskRow[] {
  const groups = Map.groupBy(sortByDeadline(tasks), (task) => findListId(task) ?? task.subject.id);
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((first) => ({ ...first, hasMore, tasks: group })),
  );
}

function describeDossier(row: TaskRow, { now, units }: RowFacts): Omit<DigestRow, "hasNews"> {
  const { kind, subject, nomination, tasks, hasMore } = row;
  const { name, award } = subject;
  const [act] = workLabels.vi[kind];
  const size = hasMore ? undefined : tasks.length;
  const unit = units.find(({ id }) => id === nomination?.ownerId);
  const lastChance = kind === "revision" && nomination ? describeLastChance(nomination, unit, "vi") : undefined;
  return {
    list: kind,
    // Ten reminders would otherwise hide every new dossier from a program.
    textList: urgencyForDueDate(dueOf(row), now),
    size,
    name: tasks.length > 1 ? nameAmong(nomination?.nominee.name ?? name, size, "người") : name,
    names: tasks.map((task) => task.nomination?.nominee.name ?? task.subject.name),
    detail: award === undefined ? act : `${act} · ${decisionCaption({ award }, "vi")}`,
    notes: lastChance === undefined ? [] : [lastChance],
  };
}

function describeOtherWork(row: TaskRow): Omit<DigestRow, "hasNews"> {
  const { kind, tasks, hasMore, total, group, contacts = [] } = row;
  const [act, noun] = workLabels.vi[kind];
  const count = total ?? (hasMore ? undefined : tasks.length);
  const names = sortByDeadline(tasks).map((task) => shorten(subjectName(task, "vi")));
  const [first = ""] = names;

  const causes = new Set(tasks.map((task) => findCause(task, "vi")));
  const notes = [
    count === 1 ? undefined : group?.name,
    ...(causes.size === 1 ? causes : []),
    ...contacts.map(({ name, phone, email }) => `${name}: ${phone ?? email}`),
  ];
  return {
    list: "other",
    size: 1,
    ...(first === "" ? { name: rowTitle(row, "vi") } : { name: nameAmong(first, count, noun), detail: act, names }),
    notes: notes.flatMap((note) => (note ? [note] : [])),
  };
}

function nameAmong(first: string, count: number | undefined, noun: string): string {
  if (count === 1) return first;
  return `${first} và ${count === undefined ? "những" : count - 1} ${noun} khác`;
}

/** Other work that needs a personal link gets it from the home page. */
function findPath(row: TaskRow): string {
  if (row.kind !== "review" || !row.nomination) return row.href ?? routes.home();
  return `${routes.reviewList(linkTokenPlaceholder)}/${findListId(row) ?? buildReviewPath(row.nomination)}`;
}

function describeDeadline(row: TaskRow, now: Instant): MailRow["deadline"] {
  if (!row.deadline) return undefined;

  const [day, today] = [toLocalDate(row.deadline.due), toLocalDate(now)];
  const text = `hạn ${formatShortDate(day)}`;
  const shortText = yearOf(day) === yearOf(today) ? text.replace(/\/\d{4}$/u, "") : text;
  if (isLate(row, now)) return { text, shortText, urgency: "late" };
  return day === today ? { text, shortText: "hạn hôm nay", urgency: "today" } : { text, shortText };
}
