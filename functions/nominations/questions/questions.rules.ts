import type { Actor, ReadableEvent } from "#schemas/nominations/event.ts";
import type { Instant } from "#schemas/primitives.ts";

/** The text of a question or answer, with its author's name at the time. */
type Statement = {
  readonly text: string;
  readonly from: string;
  readonly actor: Actor;
  readonly at: Instant;
  /** All facts stored on the event. */
  readonly facts: ReadableEvent["facts"];
};

/**
 * Who a question is addressed to: an outside office (`office`) or the nominating unit (`question`). Also the prefix of
 * the event kinds.
 */
export type QuestionAddressee = "office" | "question";

/** A question about a nomination, with its answer if there is one. It does not pause the stage's deadline. */
export type Question = Statement & {
  readonly number: number;
  readonly answer?: Statement;
  /** A council's request that had no answer when the dossier was resubmitted. It can still be answered. */
  readonly isSuperseded?: true;
};

/** Whether a question is still a task. */
export const awaitsAnswer = ({ answer, isSuperseded }: Question): boolean => !answer && !isSuperseded;

/** Extracts the questions to the unit (the default) or to outside offices from a nomination's events, oldest first. */
export function extractQuestions(
  events: readonly ReadableEvent[],
  addressee: QuestionAddressee = "question",
): readonly Question[] {
  const toStatement = (event: ReadableEvent): Statement => ({
    text: event.facts.question ?? event.facts.answer ?? "",
    from: event.facts.from ?? "",
    actor: event.actor,
    at: event.at,
    facts: event.facts,
  });
  const answers = new Map(
    events
      .filter(({ kind }) => kind === `${addressee}-answered`)
      .map((event) => [Number(event.facts.to), toStatement(event)]),
  );
  return events
    .filter(({ kind }) => kind === `${addressee}-asked`)
    .map((event, index) => {
      const answer = answers.get(index + 1);
      const isSuperseded = event.facts.askedIn !== undefined && wasOpenAtResubmission(events, event, index + 1);
      return {
        ...toStatement(event),
        number: index + 1,
        ...(answer && { answer }),
        ...(isSuperseded && { isSuperseded }),
      };
    });
}

function wasOpenAtResubmission(events: readonly ReadableEvent[], asked: ReadableEvent, number: number): boolean {
  const isAnswer = ({ kind, facts }: ReadableEvent) => kind === "question-answered" && Number(facts.to) === number;
  const first = events.slice(events.indexOf(asked)).find((event) => event.kind === "resubmitted" || isAnswer(event));
  return first?.kind === "resubmitted";
}
