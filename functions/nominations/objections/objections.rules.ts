import type { NominationEvent } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";

/** Whether anybody may read who is nominated, and object, at a moment. */
export const isPublished = (
  { state, published }: Pick<Nomination, "published" | "state">,
  now: Instant,
): boolean => state !== "closed" && published !== undefined && now <= published.until;

/** What an objection came to. One that names no facts can be answered at a look. */
export const findings = ["unfounded", "founded", "vague"] as const;
export type Finding = (typeof findings)[number];

/** One of them, if a text is one. */
export const findingIn = (text: string | null | undefined): Finding | undefined =>
  findings.find((one) => one === text);

/** An objection with its answer, as everybody reads it who may read the nomination. */
export type AnsweredObjection = {
  readonly number: number;
  readonly finding: Finding;
  /** Nothing of one that names no facts. */
  readonly text: string | undefined;
  readonly answer: string;
  readonly from: string;
  readonly at: Instant;
};

/** The objections to a nomination that were answered, out of its story. */
export const objectionsIn = (events: readonly NominationEvent[]): readonly AnsweredObjection[] =>
  events
    .filter(({ kind }) => kind === "objection-answered")
    .map(({ facts, at }) => ({
      number: Number(facts["to"]),
      at,
      from: facts["from"] ?? "",
      finding: findingIn(facts["finding"]) ?? "vague",
      text: facts["objection"],
      answer: facts["answer"] ?? "",
    }));
