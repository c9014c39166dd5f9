import { consultRules } from "../../../schemas/catalogue/consult-rules.ts";
import type { NominationEvent } from "../../../schemas/event.ts";
import { Email, type Instant, Line, LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { Person } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { addSeconds, toLocalDate, endOfDay } from "../../../schemas/values/dates.ts";
import { mayBeSamePerson } from "../../platform/pure/same-person.ts";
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
 * Builds the recipient id of an email to an office. It hides the address and differs per question,
 * so each question has its own link.
 */
export const officeRecipientId = (mailbox: string, number: number): string =>
  `office-${mailbox}-${number}`;

/** Extracts the consultations of outside offices from a nomination's events, oldest first. */
export const extractConsultations = (
  events: readonly NominationEvent[],
  now: Instant,
): readonly OfficeConsultation[] =>
  extractQuestions(events, "office").map((question) => {
    const { facts, answer, at, number } = question;
    const recipientId = officeRecipientId(facts["mailbox"] ?? "", number);
    const due = facts["due"] ?? at;
    return {
      ...question,
      office: facts["office"] ?? "",
      due,
      late: (answer?.at ?? now) > due,
      verdict: parseOfficeVerdict(answer?.facts["verdict"]),
      unreached: events.some(
        (event) => event.kind === "mail-bounced" && event.facts["person"] === recipientId,
      ),
    };
  });

/**
 * Returns the unanswered questions asked since a stage opened, leaving out offices that are past
 * their due date.
 */
export const findUnansweredQuestions = (
  events: readonly NominationEvent[],
  { openedAt }: Pick<StageRecord, "openedAt">,
  now: Instant,
): { readonly offices: readonly OfficeConsultation[]; readonly questions: readonly Question[] } => {
  const isOpen = ({ at, answer }: Question) => !answer && at >= openedAt;
  return {
    offices: extractConsultations(events, now).filter(
      (consultation) => isOpen(consultation) && !consultation.late,
    ),
    questions: extractQuestions(events).filter(isOpen),
  };
};

/** The form input for a question to an outside office. */
export type OfficeQuestionInput = Readonly<
  Record<"email" | "office" | "question" | "until", string>
>;

/** A validation error in the form for asking an office: the field and its message key. */
export type OfficeQuestionError = {
  readonly field: keyof OfficeQuestionInput;
  readonly messageKey: "email" | "office" | "own" | "question" | "until";
};

/** Parses the form for asking an outside office. */
export const parseOfficeQuestionForm = (form: URLSearchParams): OfficeQuestionInput => ({
  office: Line.parse(form.get("office") ?? ""),
  email: Line.parse(form.get("email") ?? ""),
  question: Prose.parse(form.get("question") ?? ""),
  until: Line.parse(form.get("until") ?? ""),
});

/**
 * Validates a question to an office. `interestedParties` may not be consulted: the unit, its people
 * and the asker.
 */
export const validateOfficeQuestion = (
  { office, email, question, until }: OfficeQuestionInput,
  interestedParties: readonly (Pick<Person, "name"> & Partial<Pick<Person, "email">>)[],
  now: Instant,
): readonly OfficeQuestionError[] => {
  const day = LocalDate.safeParse(until).data;
  const latestDay = toLocalDate(addSeconds(now, consultRules.maxDays * 86_400));
  const isValidEmail = email.length <= 200 && Email.safeParse(email).success;
  return [
    ...(office === "" || office.length > 120
      ? [{ field: "office", messageKey: "office" } as const]
      : []),
    ...(isValidEmail ? [] : [{ field: "email", messageKey: "email" } as const]),
    ...(isValidEmail &&
    interestedParties.some((party) => mayBeSamePerson({ name: office, email }, party))
      ? [{ field: "email", messageKey: "own" } as const]
      : []),
    ...(question === "" || question.length > 1000
      ? [{ field: "question", messageKey: "question" } as const]
      : []),
    ...(day === undefined || day <= toLocalDate(now) || day > latestDay
      ? [{ field: "until", messageKey: "until" } as const]
      : []),
  ];
};

/** Returns the end of the day by which an office is asked to answer. */
export const officeAnswerDeadline = ({ until }: OfficeQuestionInput): Instant => endOfDay(until);

/** The form input for an office's answer, including who gives it. */
export type OfficeAnswerInput = {
  readonly verdict: Verdict | undefined;
  readonly what: string;
  readonly name: string;
  readonly position: string;
};

/** Parses an office's answer form. `what` is only used with the verdict `against`. */
export const parseOfficeAnswerForm = (form: URLSearchParams): OfficeAnswerInput => ({
  verdict: parseOfficeVerdict(form.get("verdict")),
  what: Prose.parse(form.get("what") ?? ""),
  name: Line.parse(form.get("name") ?? ""),
  position: Line.parse(form.get("position") ?? ""),
});

/** Returns the invalid fields of an office's answer. */
export const validateOfficeAnswer = ({
  verdict,
  what,
  name,
  position,
}: OfficeAnswerInput): readonly (keyof OfficeAnswerInput)[] => [
  ...(verdict === undefined ? (["verdict"] as const) : []),
  ...(verdict === "against" && (what === "" || what.length > 2000) ? (["what"] as const) : []),
  ...(name === "" || name.length > 120 ? (["name"] as const) : []),
  ...(position === "" || position.length > 120 ? (["position"] as const) : []),
];
