import type { Awardee, Decision } from "../../decision.ts";
import type { FormerName } from "../../nominations/former-name.ts";
import type { Nomination, Nominee } from "../../nominations/nomination.ts";
import type { DecisionNumber } from "../../primitives.ts";
import type { PastAward } from "../../registry/registry.ts";
import { awardStanding, type StandingFields } from "../award-standing.rules.ts";
import { attachAnswers, formerNamesIfAny } from "../former-names.rules.ts";
import { findAmendedLine, listCorrectedNames } from "./corrected-names.rules.ts";
import { formatShortCitation } from "./decision-citation.rules.ts";
import { formatDecisionNumber } from "./decision-number.rules.ts";

/** A decision that has been assigned its number and date. */
export type NumberedDecision = Decision & { readonly number: DecisionNumber; readonly date: string };

export const printedName = ({
  nominee,
  renamed,
  respelled,
}: Pick<Awardee, "nominee" | "renamed" | "respelled">): string => respelled?.line.name ?? renamed?.name ?? nominee.name;

type NamedAwardee = Pick<Awardee, "nameAnswers" | "nominationId" | "nominee" | "renamed" | "respelled">;

export const getPresentName = (decision: Pick<Decision, "amendedBy">, awardee: NamedAwardee): string =>
  listCorrectedNames(decision, awardee.nominationId).at(-1) ?? printedName(awardee);

/** Lists a typo that was mended before signing, and each name that an amendment has replaced. */
export function listFormerNames(decision: Pick<Decision, "amendedBy">, awardee: NamedAwardee): FormerName[] {
  const { nominationId, nominee, respelled, nameAnswers } = awardee;
  const mended = respelled?.line.name === undefined ? [] : [nominee.name];
  const names = [...mended, printedName(awardee), ...listCorrectedNames(decision, nominationId)];
  return attachAnswers(names, getPresentName(decision, awardee), nameAnswers);
}

/** The nominee under the name and post that the award's papers give today. `namesake` is an identity, and stays. */
export const printedNominee = (dossier: StandingFields & Pick<Nomination, "amendedLine">): Nominee => ({
  ...dossier.nominee,
  name: awardStanding(dossier).name,
  ...(dossier.amendedLine?.kind && { position: dossier.amendedLine.kind.to }),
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
  awardee: NamedAwardee,
): PastAward {
  const { nominationId, nominee } = awardee;
  const revoked = amendedBy.find(({ act, nominationIds }) => act === "revoke" && nominationIds.includes(nominationId));
  const amendedLine = findAmendedLine({ amendedBy }, nominationId);
  return {
    organisationId: nominee.organisationId,
    award,
    nominee: printedName(awardee),
    ...(nominee.namesake !== undefined && { namesake: nominee.namesake }),
    year,
    citation: `${formatDecisionNumber(number)}, ${date}`,
    ...(amendedLine?.name && { correctedTo: amendedLine.name.to }),
    ...(amendedLine && { amendedLine }),
    ...(revoked && { revokedBy: formatShortCitation(revoked) }),
  };
}

/** Builds the row that is stored, which also leads to its dossier. */
export function buildDecidedRow(decision: NumberedDecision, awardee: Awardee): PastAward {
  const { nominationId: id, nominee, province } = awardee;
  return {
    ...buildPastAward(decision, awardee),
    ...formerNamesIfAny(listFormerNames(decision, awardee)),
    dossier: { id, kind: nominee.kind, province, decisionId: decision.id },
  };
}
