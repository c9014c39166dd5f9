import type { Actor, NominationEvent } from "../../../schemas/event.ts";
import type { Instant } from "../../../schemas/primitives.ts";

/** What somebody said about a nomination, and who that was, as it was called then. */
type Said = {
  readonly text: string;
  readonly from: string;
  readonly actor: Actor;
  readonly at: Instant;
  /** What else its event keeps. */
  readonly facts: NominationEvent["facts"];
};

/** Who is asked: the unit that nominates, or an office outside the alliance. */
export type Whom = "office" | "question";

/** A question about a nomination, and its answer. The clock of the stage runs on meanwhile. */
export type Question = Said & { readonly number: number; readonly answer?: Said };

/** The questions of a nomination in their order, out of its story: those to its unit, or those to offices. */
export const questionsIn = (
  events: readonly NominationEvent[],
  whom: Whom = "question",
): readonly Question[] => {
  const saidIn = (event: NominationEvent): Said => ({
    text: event.facts["question"] ?? event.facts["answer"] ?? "",
    from: event.facts["from"] ?? "",
    actor: event.actor,
    at: event.at,
    facts: event.facts,
  });
  const answers = new Map(
    events
      .filter(({ kind }) => kind === `${whom}-answered`)
      .map((event) => [Number(event.facts["to"]), saidIn(event)]),
  );
  return events
    .filter(({ kind }) => kind === `${whom}-asked`)
    .map((event, at) => {
      const answer = answers.get(at + 1);
      return { ...saidIn(event), number: at + 1, ...(answer && { answer }) };
    });
};
