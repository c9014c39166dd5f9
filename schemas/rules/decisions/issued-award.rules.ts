import type { Awardee, Decision } from "../../decision.ts";
import type { Nominee } from "../../nominations/nomination.ts";
import type { DecisionNumber } from "../../primitives.ts";
import type { PastAward } from "../../registry/registry.ts";
import { awardStanding, type StandingFields } from "../award-standing.rules.ts";
import { formatShortCitation } from "./decision-citation.rules.ts";
import { formatDecisionNumber } from "./decision-number.rules.ts";

/** A decision that has been assigned its number and date. */
export type NumberedDecision = Decision & { readonly number: DecisionNumber; readonly date: string };

export const printedName = ({
  nominee,
  renamed,
  respelled,
}: Pick<Awardee, "nominee" | "renamed" | "respelled">): string => respelled?.line.name ?? renamed?.name ?? nominee.name;

/** The nominee under the name that the award's papers give today. */
export const printedNominee = (dossier: StandingFields): Nominee => ({
  ...dossier.nominee,
  name: awardStanding(dossier).name,
});

/**
 * Builds the registry's record of an award: the name at the time of the award, plus any later correction or revocation.
 */
export function buildPastAward(
  {
    number,
    date,
    award,
    year,
    amendedBy = [],
  }: Pick<NumberedDecision, "number" | "date" | "award" | "year" | "amendedBy">,
  { nominationId, nominee, renamed, respelled }: Pick<Awardee, "nominationId" | "nominee" | "renamed" | "respelled">,
): PastAward {
  const amendments = amendedBy.filter(({ nominationIds }) => nominationIds.includes(nominationId));
  const revoked = amendments.find(({ act }) => act === "revoke");
  const corrected = amendments
    .flatMap(({ changes }) => changes)
    .findLast((change) => change.nominationId === nominationId && change.part === "name");
  return {
    organisationId: nominee.organisationId,
    award,
    nominee: printedName({ nominee, renamed, respelled }),
    ...(nominee.namesake !== undefined && { namesake: nominee.namesake }),
    year,
    citation: `${formatDecisionNumber(number)}, ${date}`,
    ...(corrected && { correctedTo: corrected.to }),
    ...(revoked && { revokedBy: formatShortCitation(revoked) }),
  };
}

/** Builds the row that is stored, which also leads to its dossier. */
export function buildDecidedRow(decision: NumberedDecision, awardee: Awardee): PastAward {
  const { nominationId: id, nominee, province } = awardee;
  return {
    ...buildPastAward(decision, awardee),
    dossier: { id, kind: nominee.kind, province, decisionId: decision.id },
  };
}
