import { getAward } from "../../../schemas/catalogue/awards.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { formatShortDate, toLocalDate } from "../../../schemas/values/dates.ts";
import { deadlinePhrase } from "../../platform/mails/deadline-phrase.rules.ts";
import type { DigestNews, DigestTask } from "./digest.rules.ts";
import { pendingDueDate, type PendingStage, type PendingWork } from "./waiting.rules.ts";

/** Names a nomination in an email by its nominee and award. */
export const nominationLabel = ({ nomination }: PendingStage): string =>
  `${nomination.nominee.name}, ${getAward(nomination.award).name.vi}`;

/** Describes a task with its deadline, if it has one. */
export const taskLine = ({ title, due }: DigestTask, now: Instant): string =>
  due === undefined ? title : `${title} – ${deadlinePhrase(due, now)}`;

/** Builds the digest's subject. If it reports one dossier, it names that one and no other's deadline. */
export const digestSubject = (
  { reviews, returned, more }: PendingWork,
  { late, due, fresh, tasks: [task] }: DigestNews,
  now: Instant,
): string => {
  const [reported, ...others] = [...late, ...due, ...fresh];
  if (!reported) return task ? taskLine(task, now) : "";
  const all = reported.stage.kind === "review" ? reviews : returned;
  const action = all === reviews ? "Cần ý kiến" : "Cần bổ sung hồ sơ";
  return `${action}, ${summarise(others.length === 0 ? [reported] : all, now, more)}`;
};

/** Builds the subject of the desk's manual reminder. */
export const reminderSubject = (waiting: readonly PendingStage[], now: Instant): string =>
  `Nhắc, ${summarise(waiting, now)}`;

const summarise = (waiting: readonly PendingStage[], now: Instant, hasMore = false): string => {
  const [first] = waiting;
  if (!first) return "";
  const due = pendingDueDate(first);
  if (waiting.length === 1) return `${deadlinePhrase(due, now)}: ${nominationLabel(first)}`;
  const label = due < now ? "có hồ sơ quá hạn" : "hạn gần nhất";
  return `${label} ${formatShortDate(toLocalDate(due))}: ${hasMore ? "hơn " : ""}${waiting.length} hồ sơ`;
};
