import type { Decision } from "#schemas/decision.ts";
import type { Id } from "#schemas/primitives.ts";

/** A nomination keeps its `decisionId` after that decision was cancelled, or signed without it. */
export const isListedIn = ({ state, awardees }: Decision, id: Id): boolean =>
  state !== "cancelled" && awardees.some(({ nominationId }) => nominationId === id);
