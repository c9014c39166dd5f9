import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import { isCouncilRequest } from "#functions/nominations/questions/council-requests.rules.ts";
import { isPostponed } from "#functions/platform/mails/unreached.rules.ts";
import { findMeetingStep } from "#functions/votes/bloc-meeting/meeting-step.rules.ts";
import { getStageRule, isStage } from "#schemas/catalogue/stages.ts";
import type { DecisionCancellation } from "#schemas/decision-cancellation.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { SubmissionKind } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate, startOfDay } from "#schemas/values/dates.ts";
import type { ListedMail } from "../trace/holder-mails.rules.ts";
import { listEventLines, listFreezeLines, type TimelineNames } from "./event-lines.rules.ts";
import { timelineMessages } from "./timeline.messages.ts";

export type { TimelineNames } from "./event-lines.rules.ts";

export type NominationTimelineEntry = {
  readonly at: Instant;
  /** `at` is the start of the day, because the time could tell which council member asked. */
  readonly isDayOnly?: true;
  /** Absent for an email and for a cancelled draft decision. */
  readonly kind?: NominationEvent["kind"];
  readonly title: string;
  readonly by?: string;
  readonly lines: readonly string[];
};

/**
 * Merges a nomination's events and emails into one timeline, newest first. The grounds of a freeze are included only
 * `forDesk`.
 */
export function buildNominationTimeline(
  events: readonly NominationEvent[],
  mails: readonly MailRecord[],
  names: TimelineNames,
  language: Language,
  forDesk = false,
): readonly NominationTimelineEntry[] {
  const eventEntries = events.map((event) => {
    const entry = eventEntry(event, names, language);
    return forDesk ? { ...entry, lines: [...entry.lines, ...listFreezeLines(event, language)] } : entry;
  });
  const mailEntries = mails.map((mail) => mailEntry(mail, language));

  // The sort is stable, so of two entries with the same time, the one recorded later comes first.
  return [...eventEntries, ...mailEntries].toReversed().toSorted(compareNewestFirst).map(withoutSecretTime);
}

/** Merges the cancellations of draft decisions into a history, without reordering its own entries. */
export function addCancelledDrafts(
  history: readonly NominationTimelineEntry[],
  cancellations: readonly DecisionCancellation[],
  names: TimelineNames,
  language: Language,
): readonly NominationTimelineEntry[] {
  const messages = timelineMessages[language];
  const merged = [...history];
  for (const { at, why, reason, by } of cancellations) {
    const entry = {
      at,
      title: why === "by-signer" ? messages.draftSentBack : messages.draftCancelled,
      by: actorName({ actor: by }, names, language),
      lines: reason ? [messages.reason(reason)] : [],
    };
    merged.splice(merged.findLastIndex((later) => later.at > at) + 1, 0, entry);
  }
  return merged;
}

function compareNewestFirst(a: NominationTimelineEntry, b: NominationTimelineEntry): number {
  if (a.at === b.at) return 0;
  return a.at < b.at ? 1 : -1;
}

const withoutSecretTime = (entry: NominationTimelineEntry): NominationTimelineEntry =>
  entry.isDayOnly ? { ...entry, at: startOfDay(toLocalDate(entry.at)) } : entry;

/** Automatic steps whose result the page states elsewhere. */
const routineKinds: ReadonlySet<NominationEvent["kind"]> = new Set([
  "stage-opened",
  "stage-escalated",
  "mail-bounced",
  "closed",
]);

/** Checks whether an event belongs in the history that people read. */
export const isHistory = ({ kind }: NominationEvent): boolean => !routineKinds.has(kind);

/** Formats a nomination's emails, dated by their sending, newest first. */
export const buildMailEntries = (
  mails: readonly ListedMail[],
  language: Language,
): readonly NominationTimelineEntry[] =>
  mails
    .map((mail) => mailEntry({ ...mail, at: mail.sentAt ?? mail.at }, language))
    .toSorted((a, b) => b.at.localeCompare(a.at))
    .map(withoutSecretTime);

const eventEntry = (event: NominationEvent, names: TimelineNames, language: Language): NominationTimelineEntry => ({
  at: event.at,
  ...(isCouncilRequest(event) && { isDayOnly: true }),
  kind: event.kind,
  title: eventTitle(event, language),
  by: actorName(event, names, language),
  lines: listEventLines(event, names, language),
});

function mailEntry(mail: ListedMail, language: Language): NominationTimelineEntry {
  const messages = timelineMessages[language];
  const { at, kind, subject, name } = mail;
  const state = isPostponed(mail) ? "postponed" : mail.state;
  return {
    at,
    ...(kind === "council-asked" && { isDayOnly: true }),
    title: messages.mailTo(name),
    lines: [
      messages.mail(subject ?? (kind === "daily" ? messages.digest : messages.reminder), messages.mailStates[state]),
    ],
  };
}

function actorName({ actor }: Pick<NominationEvent, "actor">, names: TimelineNames, language: Language): string {
  if (actor.kind === "system") return timelineMessages[language].system;
  if (actor.kind === "body") return actor.name;

  const person = names.people.find(({ id }) => id === actor.personId)?.name;
  const organisationName = names.organisations.find(({ id }) => id === actor.organisationId)?.name;
  return [person, organisationName].filter((part) => part !== undefined).join(", ");
}

function eventTitle(event: NominationEvent, language: Language): string {
  const { kind, facts, actor } = event;
  const messages = timelineMessages[language];
  if (kind === "reassigned") return reassignmentTitle(event, language);
  if (kind === "lapsed" && event.facts.reason !== undefined) return messages.endedWithUnit;
  if (kind === "passed-on" && facts.to === "administrator") return messages.administratorsAsked;
  if (kind === "facts-confirmed" && facts.onPaper !== undefined)
    return writingMessages[language][facts.onPaper === "compared" ? "compared" : "declared"];

  const isOnUnitsBehalf = actor.kind === "person" && actor.role !== "officer";
  if (isOnUnitsBehalf && (kind === "question-answered" || kind === "scored")) return messages.forUnit[kind];

  const paper = kind === "submission-issued" && SubmissionKind.safeParse(facts.kind).data;
  return paper ? messages.sent[paper] : messages.events[kind];
}

function reassignmentTitle(event: NominationEvent, language: Language): string {
  const messages = timelineMessages[language];
  const step = findMeetingStep(event);
  if (step) return messages.meeting[step];

  const { stage, revision } = event.facts;
  if (revision !== undefined) return messages.movedOutsideReview;

  const isOutsideReview = stage !== undefined && isStage(stage) && getStageRule(stage).kind !== "review";
  return isOutsideReview ? messages.movedOutsideReview : messages.events.reassigned;
}
