import type { Decision } from "../../decision.ts";
import type { AmendedLine } from "../../documents/amended-line.ts";
import type { Nomination } from "../../nominations/nomination.ts";
import type { Id } from "../../primitives.ts";
import { formatShortCitation } from "./decision-citation.rules.ts";

/** Lists the names that later decisions gave to an awardee, oldest first. */
export const listCorrectedNames = ({ amendedBy = [] }: Pick<Decision, "amendedBy">, nominationId: Id): string[] =>
  amendedBy
    .flatMap(({ changes }) => changes)
    .filter((change) => change.nominationId === nominationId && change.part === "name")
    .map(({ to }) => to);

/** The dossier's copy of its latest corrected name. An amendment never changes the award. */
export function findCorrection(
  decision: Pick<Decision, "amendedBy" | "award">,
  nominationId: Id,
): Nomination["correction"] {
  const name = listCorrectedNames(decision, nominationId).at(-1);
  return name === undefined ? undefined : { name, award: decision.award };
}

/** The latest wording of each amended part of an awardee's line. Undefined if the line reads as it was signed. */
export function findAmendedLine(
  { amendedBy = [] }: Pick<Decision, "amendedBy">,
  nominationId: Id,
): AmendedLine | undefined {
  const parts = amendedBy.flatMap((amendment) =>
    amendment.changes
      .filter((change) => change.nominationId === nominationId)
      .map(({ part, to }) => [part, { to, citation: formatShortCitation(amendment) }] as const),
  );
  return parts.length === 0 ? undefined : Object.fromEntries(parts);
}
