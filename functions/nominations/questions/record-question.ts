import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, canReadNomination } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { maxOpenRequests } from "#schemas/nominations/council-request.ts";
import type { EventFacts } from "#schemas/nominations/event-facts.ts";
import type { Actor, EventContent, ReadableEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { addEventConcerns } from "../concerns/stored-concerns.rules.ts";
import { saveEdit } from "../lifecycle/save-nomination.ts";
import { countRequests } from "./council-requests.rules.ts";
import { questionAnsweredMail } from "./questions.mails.ts";
import { awaitsAnswer, type QuestionAddressee, type Question, extractQuestions } from "./questions.rules.ts";

/** The person who asks or answers a question, and the seat in which they act. */
export type QuestionParticipant = {
  readonly person: Person;
  readonly seat: Pick<PersonRole, "organisationId" | "personId" | "role">;
};

/** A question, or the answer to question number `to`. Exchanges with an office carry extra `facts`. */
type QuestionOrAnswer =
  | { addressee?: "question"; question: string; facts?: ExtraFacts<"question-asked"> }
  | { addressee?: "question"; answer: string; to: number; facts?: ExtraFacts<"question-answered"> }
  | { addressee: "office"; question: string; facts: ExtraFacts<"office-asked"> }
  | { addressee: "office"; answer: string; to: number; facts: ExtraFacts<"office-answered"> };

type ExtraFacts<Kind extends keyof EventFacts> = Omit<EventFacts[Kind], "question" | "answer" | "to" | "from">;

/** Builds the notification emails for a question or answer that is about to be recorded. */
export type QuestionMailBuilder = (
  nomination: Nomination,
  number: number,
  from: string,
  answeredQuestion: Question | undefined,
) => Promise<readonly Mail[]>;

type RecordResult = {
  /**
   * `duplicate`: the same question is still open, or the question already has an answer. `over`: the nomination's state
   * no longer allows it. `full`: the council has too many open requests.
   */
  readonly outcome: "said" | "duplicate" | "over" | "full";
  readonly mailCount: number;
};

/** The number under which a question or answer is recorded and the question that it answers, or why it is refused. */
type Placement =
  | { readonly refusal: "duplicate" | "over" }
  | { readonly refusal?: undefined; readonly number: number; readonly answeredQuestion?: Question };

/**
 * Appends a question or answer to a nomination's events and sends its emails. Idempotent. The nomination's stage and
 * due date do not change.
 */
export async function recordQuestionOrAnswer(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "registry">,
  id: Id,
  author: QuestionParticipant | string,
  entry: QuestionOrAnswer,
  buildMails: QuestionMailBuilder,
): Promise<RecordResult> {
  const { clock, mailer, nominations } = deps;
  const facts: ReadableEvent["facts"] = entry.facts ?? {};
  const { from, actor } = await resolveAuthor(deps, author);

  return retryOnConflict(async () => {
    const nomination = await nominations.find(id);
    if (!nomination) throw new NotFound(`Nomination ${id} was not found`);
    const events = await nominations.listEvents(id);

    const placement = placeEntry(nomination, extractQuestions(events, entry.addressee ?? "question"), entry);
    if (placement.refusal) return { outcome: placement.refusal, mailCount: 0 };
    const { number, answeredQuestion } = placement;

    const at = clock.now();
    const event = { ...toEventContent(entry, from), at, actor };
    const eventsAfter = [...events, event];

    const sessionId = (answeredQuestion?.facts ?? facts).askedIn;
    const requestCount =
      sessionId === undefined ? undefined : countRequests(eventsAfter, { sessionId, nominationId: id });
    if (requestCount && requestCount.open > maxOpenRequests) return { outcome: "full", mailCount: 0 };

    const mails = await buildMails(nomination, number, from, answeredQuestion);
    await saveEdit(deps, {
      before: nomination,
      after: {
        ...addEventConcerns(nomination, eventsAfter),
        updatedAt: at,
        ...(facts.verdict === "against" && { against: (nomination.against ?? 0) + 1 }),
      },
      events: [event],
      requestCount,
      hasOpenQuestion: extractQuestions(eventsAfter).some(awaitsAnswer),
      mails,
    });

    const immediateMails = mails.filter(({ notBefore }) => notBefore === undefined);
    await mailer.sendQueued(...immediateMails);
    return { outcome: "said", mailCount: immediateMails.length };
  });
}

function placeEntry({ id, state }: Nomination, questions: readonly Question[], entry: QuestionOrAnswer): Placement {
  if ("question" in entry) {
    if (isAlreadyOpen(questions, entry.question, entry.facts ?? {})) return { refusal: "duplicate" };
    if (state !== "in-stage") return { refusal: "over" };
    return { number: questions.length + 1 };
  }

  const answeredQuestion = questions.find(({ number }) => number === entry.to);
  if (!answeredQuestion) throw new NotFound(`The question being answered was not found on nomination ${id}`);
  if (answeredQuestion.answer !== undefined) return { refusal: "duplicate" };
  if (state === "closed") return { refusal: "over" };
  return { number: entry.to, answeredQuestion };
}

function toEventContent(entry: QuestionOrAnswer, from: string): EventContent {
  if ("question" in entry) {
    const asked = { question: entry.question, from };
    return entry.addressee === "office"
      ? { kind: "office-asked", facts: { ...entry.facts, ...asked } }
      : { kind: "question-asked", facts: { ...entry.facts, ...asked } };
  }
  const answered = { answer: entry.answer, to: String(entry.to), from };
  return entry.addressee === "office"
    ? { kind: "office-answered", facts: { ...entry.facts, ...answered } }
    : { kind: "question-answered", facts: { ...entry.facts, ...answered } };
}

/** The same text is a new question if it goes to another mailbox or is asked in another session. */
const isAlreadyOpen = (questions: readonly Question[], text: string, facts: ReadableEvent["facts"]): boolean =>
  questions.some(
    (question) =>
      question.text === text &&
      question.facts.mailbox === facts.mailbox &&
      question.facts.askedIn === facts.askedIn &&
      !question.answer,
  );

/**
 * Resolves the display name and actor of an author. A string is the name that an outside office gave in its answer, or
 * stands for a member of the council.
 */
async function resolveAuthor(
  { registry }: Pick<Deps, "registry">,
  author: QuestionParticipant | string,
): Promise<{ readonly from: string; readonly actor: Actor }> {
  if (typeof author === "string") return { from: author, actor: { kind: "body", name: author } };
  const { person, seat } = author;
  const body = await registry.findOrganisation(seat.organisationId);
  return { from: [person.name, body?.name].filter(Boolean).join(", "), actor: actorFromSeat(seat) };
}

/** Returns a builder for the email that sends an answer to the person who asked, unless they have left. */
export const buildAnswerMails =
  (
    deps: Pick<Deps, "clock" | "publicUrl" | "registry">,
    answer: string,
    addressee: QuestionAddressee = "question",
  ): QuestionMailBuilder =>
  async (nomination, number, from, question) => {
    if (question?.actor.kind !== "person") return [];
    const { personId, role, organisationId } = question.actor;
    const [[reader], [seated], season] = await Promise.all([
      loadPeopleWho(deps, [personId], (asker) => canReadNomination(asker, nomination)),
      loadPeopleWho(deps, [personId], ({ seats }) =>
        seats.some((seat) => seat.role === role && seat.organisationId === organisationId),
      ),
      deps.registry.findSeason(nomination.seasonId),
    ]);
    const person = reader ?? seated;
    if (!person) return [];

    const facts = {
      nomination,
      to: person,
      publicUrl: deps.publicUrl,
      season: { name: season?.name ?? nomination.seasonId },
    };
    return [
      questionAnsweredMail(facts, {
        whom: addressee,
        number,
        question: question.text,
        answer,
        from,
        mayOpenPage: reader !== undefined,
      }),
    ];
  };
