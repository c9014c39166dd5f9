import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isCouncilRequest } from "./council-requests.rules.ts";
import { type Question, extractQuestions } from "./questions.rules.ts";

/** The opinions that an outside office can give on a nominee. */
export const officeVerdicts = ["clear", "against", "unknown"] as const;
type Verdict = (typeof officeVerdicts)[number];

/** Parses an office's verdict; undefined for any other text. */
export const parseOfficeVerdict = (text: string | null | undefined): Verdict | undefined =>
  officeVerdicts.find((verdict) => verdict === text);

/** A question to an outside office about a nominee, with its status and verdict. */
export type OfficeConsultation = Question & {
  readonly office: string;
  readonly due: Instant;
  /** The office answered after the due date, or the date has passed without an answer. */
  readonly late: boolean;
  /** The email with the question bounced. */
  readonly unreached: boolean;
  readonly verdict: Verdict | undefined;
};

/**
 * Builds the recipient id of an email to an office. It hides the address and differs per question, so each question has
 * its own link.
 */
export const officeRecipientId = (mailbox: string, number: number): string => `office-${mailbox}-${number}`;

/** Extracts the consultations of outside offices from a nomination's events, oldest first. */
export const extractConsultations = (events: readonly NominationEvent[], now: Instant): readonly OfficeConsultation[] =>
  extractQuestions(events, "office").map((question) => {
    const { facts, answer, at, number } = question;
    const recipientId = officeRecipientId(facts.mailbox ?? "", number);
    const due = facts.due ?? at;
    return {
      ...question,
      office: facts.office ?? "",
      due,
      late: (answer?.at ?? now) > due,
      verdict: parseOfficeVerdict(answer?.facts.verdict),
      unreached: events.some((event) => event.kind === "mail-bounced" && event.facts.person === recipientId),
    };
  });

/**
 * Returns the unanswered questions asked since a stage opened, leaving out offices that are past their due date, and
 * the council's requests, which hold nothing up.
 */
export function findUnansweredQuestions(
  events: readonly NominationEvent[],
  { openedAt }: Pick<StageRecord, "openedAt">,
  now: Instant,
): { readonly offices: readonly OfficeConsultation[]; readonly questions: readonly Question[] } {
  const isOpen = ({ at, answer }: Question) => !answer && at >= openedAt;
  return {
    offices: extractConsultations(events, now).filter((consultation) => isOpen(consultation) && !consultation.late),
    questions: extractQuestions(events).filter((question) => isOpen(question) && !isCouncilRequest(question)),
  };
}
