import { consultRules } from "../../../schemas/catalogue/consult-rules.ts";
import type { NominationEvent } from "../../../schemas/event.ts";
import { Email, type Instant, Line, LocalDate, Prose } from "../../../schemas/primitives.ts";
import type { Person } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { after, dayOf, endOfDay } from "../../../schemas/values/dates.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { type Question, questionsIn } from "./questions.rules.ts";

/** What an office can say of a nominee. */
export const verdicts = ["clear", "against", "unknown"] as const;
type Verdict = (typeof verdicts)[number];

/** One of them, if a text is one. */
export const verdictIn = (text: string | null | undefined): Verdict | undefined =>
  verdicts.find((one) => one === text);

/** An office that was asked what it knows of a nominee, and what became of that. */
export type Consulted = Question & {
  readonly office: string;
  readonly due: Instant;
  /** It answered after that day, or has not answered and the day has passed. */
  readonly late: boolean;
  /** The mail that asked it came back. */
  readonly unreached: boolean;
  readonly verdict: Verdict | undefined;
};

/** Who a mail to an office is for, without its address: each question has a link of its own. */
export const readerOf = (mailbox: string, number: number): string => `office-${mailbox}-${number}`;

/** Every office that was asked about a nomination, in their order, out of its story. */
export const consultedIn = (
  events: readonly NominationEvent[],
  now: Instant,
): readonly Consulted[] =>
  questionsIn(events, "office").map((question) => {
    const { facts, answer, at, number } = question;
    const reader = readerOf(facts["mailbox"] ?? "", number);
    const due = facts["due"] ?? at;
    return {
      ...question,
      office: facts["office"] ?? "",
      due,
      late: (answer?.at ?? now) > due,
      verdict: verdictIn(answer?.facts["verdict"]),
      unreached: events.some(
        (event) => event.kind === "mail-bounced" && event.facts["person"] === reader,
      ),
    };
  });

/** Who was asked something since a stage began, and may still answer in time. */
export const unansweredIn = (
  events: readonly NominationEvent[],
  { openedAt }: Pick<StageRecord, "openedAt">,
  now: Instant,
): { readonly offices: readonly Consulted[]; readonly questions: readonly Question[] } => {
  const isOpen = ({ at, answer }: Question) => !answer && at >= openedAt;
  return {
    offices: consultedIn(events, now).filter((one) => isOpen(one) && !one.late),
    questions: questionsIn(events).filter(isOpen),
  };
};

/** Whom to ask what, and until when, as it was typed. */
export type TypedOffice = Readonly<Record<"email" | "office" | "question" | "until", string>>;

/** What is wrong with one field. */
export type OfficeError = {
  readonly field: keyof TypedOffice;
  readonly word: "email" | "office" | "own" | "question" | "until";
};

/** Takes what was posted. */
export const typedOffice = (form: URLSearchParams): TypedOffice => ({
  office: Line.parse(form.get("office") ?? ""),
  email: Line.parse(form.get("email") ?? ""),
  question: Prose.parse(form.get("question") ?? ""),
  until: Line.parse(form.get("until") ?? ""),
});

/** What keeps an office from being asked. `own` are those whose word is known already: the unit, its people, the asker. */
export const officeErrors = (
  { office, email, question, until }: TypedOffice,
  own: readonly (Pick<Person, "name"> & Partial<Pick<Person, "email">>)[],
  now: Instant,
): readonly OfficeError[] => {
  const day = LocalDate.safeParse(until).data;
  const last = dayOf(after(now, consultRules.mostDays * 86_400));
  const isAddress = email.length <= 200 && Email.safeParse(email).success;
  return [
    ...(office === "" || office.length > 120 ? [{ field: "office", word: "office" } as const] : []),
    ...(isAddress ? [] : [{ field: "email", word: "email" } as const]),
    ...(isAddress && own.some((one) => maybeOnePerson({ name: office, email }, one))
      ? [{ field: "email", word: "own" } as const]
      : []),
    ...(question === "" || question.length > 1000
      ? [{ field: "question", word: "question" } as const]
      : []),
    ...(day === undefined || day <= dayOf(now) || day > last
      ? [{ field: "until", word: "until" } as const]
      : []),
  ];
};

/** The last moment of the day until which an office is asked to answer. */
export const dueOf = ({ until }: TypedOffice): Instant => endOfDay(until);

/** What an office answers, and who answers for it, as it was typed. */
export type TypedAnswer = {
  readonly verdict: Verdict | undefined;
  readonly what: string;
  readonly name: string;
  readonly position: string;
};

/** Takes what was posted; what is against a nominee counts only with that answer. */
export const typedAnswer = (form: URLSearchParams): TypedAnswer => ({
  verdict: verdictIn(form.get("verdict")),
  what: Prose.parse(form.get("what") ?? ""),
  name: Line.parse(form.get("name") ?? ""),
  position: Line.parse(form.get("position") ?? ""),
});

/** The fields that have to be mended before an answer counts. */
export const answerErrors = ({
  verdict,
  what,
  name,
  position,
}: TypedAnswer): readonly (keyof TypedAnswer)[] => [
  ...(verdict === undefined ? (["verdict"] as const) : []),
  ...(verdict === "against" && (what === "" || what.length > 2000) ? (["what"] as const) : []),
  ...(name === "" || name.length > 120 ? (["name"] as const) : []),
  ...(position === "" || position.length > 120 ? (["position"] as const) : []),
];
