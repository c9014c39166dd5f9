import type { AmendmentSummary, Decision } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { lineageNames } from "#schemas/rules/award-history.rules.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { decisionCode, readDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { buildPastAward } from "#schemas/rules/decisions/issued-award.rules.ts";
import { normaliseUnitName } from "#schemas/values/normalise-text.ts";
import type { SignedDocument } from "./signed-record.rules.ts";

/** An award as a signed decision and its signed amendments state it. */
export type SignedAward = {
  readonly row: PastAward;
  readonly nominationId: string;
  readonly isCollective: boolean;
  /** False for data formats 1 to 3, whose files name the awardee but not its unit's id. */
  readonly isUnitSigned: boolean;
};

/** Lists the awards that a signed decision grants, in its order. An amendment grants none. */
export const listSignedAwards = (
  paper: SignedDocument,
  amendedBy: readonly AmendmentSummary[],
  stored: Pick<Decision, "awardees"> | undefined,
): SignedAward[] => (paper.record.amends ? [] : listSignedLines(paper, amendedBy, stored));

/** Lists a signed decision's lines. A unit id that the file lacks comes from the stored decision. */
export const listSignedLines = (
  { number, date, record: { award, year, awardees } }: SignedDocument,
  amendedBy: readonly AmendmentSummary[],
  stored: Pick<Decision, "awardees"> | undefined,
): SignedAward[] =>
  awardees.map(({ nominationId, nominee: kind, name, namesake, organisationId: signedId }) => {
    const recorded = stored?.awardees.find((awardee) => awardee.nominationId === nominationId);
    const organisationId = signedId ?? recorded?.nominee.organisationId ?? "";
    const row = buildPastAward(
      { number, date, award, year, amendedBy: [...amendedBy] },
      { nominationId, nominee: { kind, name, namesake, organisationId } },
    );
    return {
      row: { ...row, decidedHere: true },
      nominationId,
      isCollective: kind === "collective",
      isUnitSigned: signedId !== undefined,
    };
  });

/** Whether signed data ties a collective's award to a lineage: by unit id, or else by name. */
export function isAwardOfLineage(
  { row, isCollective, isUnitSigned }: SignedAward,
  lineage: readonly Organisation[],
): boolean {
  if (!isCollective || !lineage.some(({ id }) => id === row.organisationId)) return false;
  const names = lineageNames(lineage).map(normaliseUnitName);
  const signedNames = [row.nominee, getPresentRowName(row)].map(normaliseUnitName);
  return isUnitSigned || signedNames.some((name) => names.includes(name));
}

const citationPattern = new RegExp(`^(\\w+)/${decisionCode}, (\\d{4})-\\d\\d-\\d\\d$`, "u");

/** Returns the Alliance's decision that an award's row cites, if it cites one. */
export function parseCitedDecision({ citation = "" }: PastAward): NumberInYear | undefined {
  const [, cited, year] = citationPattern.exec(citation) ?? [];
  const number = readDecisionNumber(cited);
  return number === undefined ? undefined : { number, year: Number(year) };
}
