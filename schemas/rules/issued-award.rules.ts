import type { Awardee, Decision } from "../decision.ts";
import type { PastAward } from "../registry.ts";
import { decisionNumber } from "./decision-number.rules.ts";
import { citedShort } from "./decision-citation.rules.ts";

/** A decision whose number and date were given. */
export type NumberedDecision = Decision & { readonly number: number; readonly date: string };

/** An award as the registry remembers it: under the name of its day, with what became of it since. */
export const pastAwardOf = (
  { number, date, award, year, amendedBy = [] }: NumberedDecision,
  { nominationId, nominee }: Awardee,
): PastAward => {
  const own = amendedBy.filter(({ nominationIds }) => nominationIds.includes(nominationId));
  const revoked = own.find(({ act }) => act === "revoke");
  const renamed = own
    .flatMap(({ changes }) => changes)
    .findLast((change) => change.nominationId === nominationId && change.part === "name");
  return {
    organisationId: nominee.organisationId,
    award,
    nominee: nominee.name,
    year,
    citation: `${decisionNumber(number)}, ${date}`,
    ...(renamed && { correctedTo: renamed.to }),
    ...(revoked && { revokedBy: citedShort(revoked) }),
  };
};
