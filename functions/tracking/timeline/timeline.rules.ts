import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import { describeFileRefusal } from "#functions/nominations/documents/refusals.messages.ts";
import {
  formatSubmissionName,
  submissionFactMessages,
} from "#functions/nominations/dossier/submission-facts.messages.ts";
import { resubmissionMessages } from "#functions/nominations/dossier/view/resubmission.messages.ts";
import { readReply } from "#functions/nominations/dossier/view/resubmission.rules.ts";
import { revealsBallots } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import { freezeMessages } from "#functions/nominations/eligibility/freeze.messages.ts";
import { freezeEventKinds } from "#functions/nominations/eligibility/freeze.rules.ts";
import { isCouncilRequest } from "#functions/nominations/questions/council-requests.rules.ts";
import { officeMessages } from "#functions/nominations/questions/offices.messages.ts";
import { parseOfficeVerdict } from "#functions/nominations/questions/offices.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { isSlot, slots } from "#schemas/catalogue/documents/slots.ts";
import { isStage, getStageRule } from "#schemas/catalogue/stages.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import { FactName } from "#schemas/nominations/assisted-writing.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { FreezeKind, FreezeOutcome } from "#schemas/nominations/freeze.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { SubmissionKind } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate, formatDateTime, formatShortDate, startOfDay } from "#schemas/values/dates.ts";
import { timelineMessages } from "./timeline.messages.ts";

export type NominationTimelineEntry = {
  readonly at: Instant;
  /** `at` is the start of the day, because the time could tell which council member asked. */
  readonly isDayOnly?: true;
  /** Absent for an email. */
  readonly kind?: NominationEvent["kind"];
  readonly title: string;
  readonly by?: string;
  readonly lines: readonly string[];
};

export type TimelineNames = {
  /** Selects the titles of the stages. */
  readonly award?: AwardCode;
  readonly people: readonly { readonly id: string; readonly name: string }[];
  readonly organisations: readonly { readonly id: string; readonly name: string }[];
};

/**
 * Merges a nomination's events and emails into one timeline, newest first. The grounds of a freeze are included only
 * `forDesk`.
 */
export const buildNominationTimeline = (
  events: readonly NominationEvent[],
  mails: readonly MailRecord[],
  names: TimelineNames,
  language: Language,
  forDesk = false,
): readonly NominationTimelineEntry[] =>
  [
    ...events.map((event) => {
      const entry = eventEntry(event, names, language);
      return forDesk ? { ...entry, lines: [...entry.lines, ...freezeLines(event, language)] } : entry;
    }),
    ...mails.map((mail) => mailEntry(mail, language)),
  ]
    .map((entry, index) => ({ entry, index }))
    .sort((a, b) => (a.entry.at === b.entry.at ? b.index - a.index : a.entry.at < b.entry.at ? 1 : -1))
    .map(({ entry }) => withoutSecretTime(entry));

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

/** Formats a nomination's emails, newest first. */
export const buildMailEntries = (
  mails: readonly MailRecord[],
  language: Language,
): readonly NominationTimelineEntry[] =>
  mails
    .map((mail) => mailEntry(mail, language))
    .toSorted((a, b) => b.at.localeCompare(a.at))
    .map(withoutSecretTime);

const eventEntry = (event: NominationEvent, names: TimelineNames, language: Language): NominationTimelineEntry => ({
  at: event.at,
  ...(isCouncilRequest(event) && { isDayOnly: true }),
  kind: event.kind,
  title: eventTitle(event, language),
  by: actorName(event, names, language),
  lines: eventLines(event, names, language),
});

function mailEntry({ at, kind, subject, name, state }: MailRecord, language: Language): NominationTimelineEntry {
  const messages = timelineMessages[language];
  return {
    at,
    ...(kind === "council-asked" && { isDayOnly: true }),
    title: messages.mailTo(name),
    lines: [messages.mail(subject, messages.mailStates[state])],
  };
}

function actorName({ actor }: NominationEvent, names: TimelineNames, language: Language): string {
  if (actor.kind === "system") return timelineMessages[language].system;
  if (actor.kind === "body") return actor.name;
  const person = names.people.find(({ id }) => id === actor.personId)?.name;
  const organisationName = names.organisations.find(({ id }) => id === actor.organisationId)?.name;
  return [person, organisationName].filter((part) => part !== undefined).join(", ");
}

function eventTitle({ kind, facts, actor }: NominationEvent, language: Language): string {
  const messages = timelineMessages[language];
  if (kind === "facts-confirmed" && facts["onPaper"] !== undefined)
    return writingMessages[language][facts["onPaper"] === "compared" ? "compared" : "declared"];
  if ((kind === "question-answered" || kind === "scored") && actor.kind === "person" && actor.role !== "officer")
    return messages.forUnit[kind];
  const paper = kind === "submission-issued" && SubmissionKind.safeParse(facts["kind"]).data;
  return paper ? messages.sent[paper] : messages.events[kind];
}

function eventLines(
  event: NominationEvent,
  { organisations, people, award }: TimelineNames,
  language: Language,
): string[] {
  const messages = timelineMessages[language];
  const { kind, facts } = event;
  const reply = readReply(event);
  const { stage, organisation, due, slot, name, reason, refusal, version, formerName, number } = facts;
  const organisationName = organisations.find(({ id }) => id === organisation)?.name;
  const formerWriter = people.find(({ id }) => id === facts.formerWriter);
  const verdict = parseOfficeVerdict(facts["verdict"]);
  const lines = [
    slot !== undefined && isSlot(slot) && name !== undefined ? messages.file(slots[slot][language], name) : undefined,
    stage !== undefined && isStage(stage)
      ? messages.stage((award === undefined ? getStageRule(stage) : getStageTitles(stage, { award })).title[language])
      : undefined,
    organisationName === undefined ? undefined : messages.with(organisationName),
    due === undefined || Number.isNaN(Date.parse(due)) ? undefined : messages.due(formatShortDate(toLocalDate(due))),
    number === undefined ? undefined : messages.decision(number),
    facts["head"] === undefined ? undefined : messages.head(facts["head"]),
    facts["facts"] ? messages.confirmed(factNames(facts["facts"], language)) : undefined,
    facts["score"] === undefined || kind === "stage-approved" ? undefined : messages.score(facts["score"]),
    kind === "submission-issued"
      ? formatSubmissionName(
          {
            kind: SubmissionKind.safeParse(facts["kind"]).data,
            number: facts["submissionNumber"] ?? "",
            date: facts["date"] ?? "",
          },
          language,
        )
      : undefined,
    facts["pressedAt"] && formatDateTime(facts["pressedAt"], language),
    facts["answerCitation"],
    facts["through"] === "mailed-link" ? submissionFactMessages[language].throughLink : undefined,
    facts["office"],
    facts.papersCameBy && writingMessages[language].cameBy(formatShortDate(facts.papersCameBy)),
    formerWriter && messages.formerWriter(formerWriter.name),
    verdict && officeMessages[language].verdicts[verdict],
    facts["question"] ?? facts["answer"],
    refusal === undefined ? undefined : messages.reason(describeFileRefusal(refusal, language).why),
    reason === undefined || reason === "" || revealsBallots(facts) ? undefined : messages.reason(reason),
    facts["chair"] === undefined ? undefined : messages.chair(facts["chair"], facts["chairReason"] ?? ""),
    version === undefined || !kind.includes("submitted") ? undefined : messages.version(version),
    reply && `${resubmissionMessages[language].reply[reply.by]}: ${reply.text}`,
    formerName === undefined || name === undefined ? undefined : messages.renamed(formerName, name),
  ];
  return lines.filter((line) => line !== undefined).filter((line) => line !== "");
}

const factNames = (names: string, language: Language): string =>
  FactName.options
    .filter((name) => names.split(" ").includes(name))
    .map((name) => writingMessages[language].facts[name])
    .join(", ");

/** Formats the desk-only details of a freeze event: kind, document, outcome and note. */
function freezeLines({ kind, facts }: Pick<NominationEvent, "kind" | "facts">, language: Language): string[] {
  if (!freezeEventKinds.includes(kind)) return [];
  const messages = freezeMessages[language];
  const freezeKind = FreezeKind.safeParse(facts["freeze"]);
  const outcome = FreezeOutcome.safeParse(facts["outcome"]);
  const { paper, note } = facts;
  const noteLabel = messages.note[kind === "frozen" ? "freeze" : "lift"];
  return [
    ...(freezeKind.success ? [`${messages.kind}: ${messages.kinds[freezeKind.data]}`] : []),
    ...(paper === undefined ? [] : [`${messages.paper}: ${paper}`]),
    ...(outcome.success ? [`${messages.outcome}: ${messages.outcomes[outcome.data]}`] : []),
    ...(note === undefined ? [] : [`${noteLabel}: ${note}`]),
  ];
}
