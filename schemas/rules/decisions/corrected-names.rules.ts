import type { Decision } from "../../decision.ts";
import type { Id } from "../../primitives.ts";

/** Lists the names that later decisions gave to an awardee, oldest first. */
export const listCorrectedNames = ({ amendedBy = [] }: Pick<Decision, "amendedBy">, nominationId: Id): string[] =>
  amendedBy
    .flatMap(({ changes }) => changes)
    .filter((change) => change.nominationId === nominationId && change.part === "name")
    .map(({ to }) => to);
