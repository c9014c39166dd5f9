import { buildMail, greet, maxSubjectLength } from "#functions/platform/mails/envelope.mails.ts";
import type { MailBlock } from "#functions/platform/mails/mail-body.ts";
import { workLabels } from "#functions/who-may-act/asked/kinds.messages.ts";
import {
  dueOf,
  findResponsibleSeat,
  groupTasks,
  type ListedWork,
  type TaskRow,
  type Work,
} from "#functions/who-may-act/asked/task.rules.ts";
import type { NewLink } from "#schemas/auth/link.ts";
import { linkTokenPlaceholder, type Mail, type MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { upperFirst } from "#schemas/values/letter-case.ts";
import { noteAskedWork, noteRemindedWork } from "./asked-work.rules.ts";
import { renderWithCouncilNotes } from "./council-notes.mails.ts";
import {
  chooseTopic,
  countDossiers,
  type DailyDigest,
  formatTopic,
  isAskedBy,
  isDossierWork,
  selectTaskList,
  summarise,
} from "./daily-digest.rules.ts";
import {
  buildNoticeParts,
  buildRequestRow,
  dropRepeatedRequests,
  listResultTotals,
  sortNotices,
} from "./held-notices.mails.ts";
import type { DigestPart, DigestRow } from "./row-lists.mails.ts";
import { relinkBody, withTaskSubject } from "./stored-notice.rules.ts";
import { buildTaskRows, type RowFacts } from "./task-rows.mails.ts";

/** Builds the id of a person's daily digest email. One id per person and day makes sending idempotent. */
export const dailyDigestId = (personId: string, day: LocalDate): string =>
  `daily-${personId}-${day.replaceAll("-", "")}`;

type Addressed = RowFacts & { readonly id: string; readonly to: Person };

/** Builds a person's daily digest from their work and held emails. Undefined if there is nothing to send. */
export function buildDailyDigestMail(
  facts: Addressed,
  digest: DailyDigest | undefined,
  held: readonly MailRecord[],
): Mail | undefined {
  const mails = held.flatMap(({ waiting }) => (waiting ? withTaskSubject(waiting) : []));
  const notices = sortNotices(dropRepeatedRequests(mails));
  if (digest) return buildWorkMail(facts, digest, notices);

  const news = buildNewsMail(facts, notices);
  return news && { ...news, asked: noteAskedWork([], notices) };
}

function buildWorkMail(facts: Addressed, digest: DailyDigest, held: readonly Mail[]): Mail {
  const { publicUrl, now } = facts;
  const notices = held.filter(({ taskSubjectId }) => taskSubjectId === undefined);
  const requests = held.filter(({ taskSubjectId }) => taskSubjectId !== undefined);

  const list = selectTaskList(digest, requests, now);
  const unlisted = requests.filter((request) => !list.news.some((task) => isAskedBy(task, request)));
  const rows = [...buildTaskRows(list, facts), ...unlisted.map((one) => buildRequestRow(one, publicUrl))];

  const topic = chooseTopic(digest);
  const named = topic.kind === "review" && digest.reviews.length > 1 ? findOnly(topic.dossiers) : undefined;
  const newsCount = notices.length > 0 ? `, ${notices.length} tin mới` : "";
  const parts: DigestPart[] = [
    { kind: "headline", text: upperFirst(countWork(list.rows, unlisted.length)) + newsCount },
    ...buildTaskParts(list.rows, rows),
    buildTaskButton(list.rows, rows, publicUrl, named),
    ...buildNoticeParts(notices, publicUrl, { followsTasks: true }),
  ];
  const mail = composeMail(facts, appendCounts(formatTopic(topic, now), notices), parts, digest.reviews);
  return { ...mail, asked: noteAskedWork(list.rows, requests) };
}

/** Lists no work, because a new link to the reviews would revoke the one that the reader has. */
function buildNewsMail(facts: Addressed, notices: readonly Mail[]): Mail | undefined {
  const [first, ...others] = notices;
  if (!first) return undefined;
  if (others.length === 0) return { ...buildEnvelope(facts, first.subject), ...relinkBody(first, facts.publicUrl) };

  const totals = listResultTotals(notices);
  const lead = totals.length > 0 ? `Kết quả khen thưởng: ${totals.join(", ")}` : first.subject;
  const uncounted = others.filter(({ result }) => !result);
  const counts = uncounted.length > 0 ? [...totals, `${uncounted.length} tin khác`] : totals;
  return composeMail(facts, appendCounts(lead, uncounted), [
    { kind: "headline", text: totals.length > 0 ? counts.join(",\n") : `${notices.length} tin mới` },
    ...buildNoticeParts(notices, facts.publicUrl, { followsTasks: false }),
  ]);
}

function appendCounts(subject: string, notices: readonly Mail[]): string {
  const otherCount = notices.filter(({ result }) => !result).length;
  const counts = [...listResultTotals(notices), ...(otherCount > 0 ? [`và ${otherCount} tin khác`] : [])];
  const ending = counts.length > 0 ? ` (${counts.join(", ")})` : "";
  return subject.slice(0, maxSubjectLength - ending.length) + ending;
}

export const maxReminderAttempts = 3;

/** The id of a person's manual reminder on a day. A later attempt is used only if the earlier ones bounced. */
export const manualReminderId = (personId: string, day: LocalDate, attempt = 1): string =>
  `reminder-${personId}-${day.replaceAll("-", "")}-${attempt}`;

export const manualReminderIds = (personId: string, day: LocalDate): string[] =>
  Array.from({ length: maxReminderAttempts }, (_, index) => manualReminderId(personId, day, index + 1));

/** Builds the desk's manual reminder: one email that lists all the given pending nominations. */
export function manualReminderMail(facts: Addressed, waiting: readonly ListedWork[]): Mail {
  const { to, publicUrl, now } = facts;
  const groups = groupTasks(
    waiting.map((one) => ({ ...one, isPassedOn: false })),
    now,
  );
  // The total is the seat's, and says nothing about one of several groups.
  const work = groups.length > 1 ? groups.map((group) => ({ ...group, total: undefined })) : groups;
  const rows = buildTaskRows({ rows: work, news: work.flatMap(({ tasks }) => tasks), arrivals: [] }, facts);

  const only = findOnly(waiting);
  const parts: DigestPart[] = [
    { kind: "headline", text: `Xin nhắc: ${countDossiers(waiting)} hồ sơ đang chờ ông/bà` },
    ...buildTaskParts(work, rows),
    buildTaskButton(work, rows, publicUrl, only),
  ];
  const mail = composeMail(facts, `Nhắc, ${summarise(waiting, now)}`, parts, waiting.filter(isReview));
  return { ...mail, kind: "reminder", about: [only?.subject.id ?? to.id], asked: noteRemindedWork(waiting) };
}

const findOnly = <Item>(items: readonly Item[]): Item | undefined => (items.length === 1 ? items[0] : undefined);

const isReview = ({ kind }: Work): boolean => kind === "review";

/** Each dossier counts, but a group of other work is one task. */
function countWork(work: readonly TaskRow[], requestCount: number): string {
  const count = work.reduce(
    (sum, row) => sum + (isDossierWork(row) ? (row.total ?? row.tasks.length) : 1),
    requestCount,
  );
  const isPartial = work.some((row) => isDossierWork(row) && row.hasMore && row.total === undefined);
  const noun = requestCount === 0 && work.every(isReview) ? "hồ sơ chờ ý kiến" : "việc cần làm";
  return `${isPartial ? "hơn " : ""}${count} ${noun}`;
}

function buildTaskParts(work: readonly TaskRow[], rows: readonly DigestRow[]): DigestPart[] {
  const late = rows.filter(({ isLate }) => isLate);
  const others = rows.filter(({ isLate }) => !isLate);
  const noun = rows.every(({ list }) => list === "review") ? "hồ sơ" : "việc";
  const isQueueCut = work.some((row) => isDossierWork(row) && row.hasMore);
  return [
    { kind: "section", heading: [{ kind: "heading", text: "Quá hạn", isAlert: true }], rows: late, noun },
    { kind: "section", heading: late.length > 0 ? [{ kind: "heading", text: "Tiếp theo" }] : [], rows: others, noun },
    ...(isQueueCut ? [{ kind: "note", text: "Thư này chỉ nêu một phần các hồ sơ đang chờ." } as const] : []),
  ];
}

/** `named` is the review that the subject names, which the list then shows first. */
function buildTaskButton(
  work: readonly TaskRow[],
  rows: readonly DigestRow[],
  publicUrl: string,
  named: Work | undefined,
): MailBlock {
  const homeLabel = "Mở việc của tôi";
  if (work.some(isReview)) {
    const query = named ? `?dossier=${named.subject.id}` : "";
    const label = work.every(isReview) ? "Xem và cho ý kiến" : homeLabel;
    return wideButton(label, publicUrl + routes.reviewList(linkTokenPlaceholder) + query);
  }

  const [only, url] = [findOnly(work), findOnly(rows)?.url];
  if (only?.href === undefined || url === undefined) return wideButton(homeLabel, publicUrl + routes.home());

  const [, , label] = workLabels.vi[only.kind];
  return wideButton(label, url);
}

const wideButton = (label: string, url: string): MailBlock => ({ kind: "wide-button", label, url });

const personalLinkNote =
  "Đường dẫn thẩm định là của riêng ông/bà, không cần tài khoản; xin dùng thư mới nhất. Hồ sơ chưa xét được giữ nguyên.";

function composeMail(
  facts: Addressed,
  subject: string,
  parts: readonly DigestPart[],
  reviews: readonly Work[] = [],
): Mail {
  const link = buildReviewerLink(facts.to, reviews, facts.now);
  const mail = { ...buildEnvelope(facts, subject), ...(link && { link, footnote: personalLinkNote }) };
  return { ...mail, ...renderWithCouncilNotes([greet(facts.to), ...parts], mail) };
}

const buildEnvelope = ({ id, to }: Addressed, subject: string): Mail =>
  buildMail(to, { id, kind: "daily", subject, about: [to.id], blocks: [] });

/** How long a link outlives the last due date, or the email if that is later. */
const graceSeconds = 14 * 86_400;

/** Builds the link that opens all of a person's reviews. Undefined if there are none. */
export function buildReviewerLink(to: Person, reviews: readonly Work[], now: Instant): NewLink | undefined {
  const [first] = reviews;
  const seat = first && findResponsibleSeat(first);
  if (!seat || !first.nomination) return undefined;
  const due = reviews.map(dueOf).reduce((last, one) => (one > last ? one : last), now);
  return {
    purpose: "review",
    subjectId: to.id,
    occasion: 1,
    personId: to.id,
    email: to.email,
    role: seat.role,
    organisationId: seat.organisationId,
    expires: addSeconds(due, graceSeconds),
  };
}
