import type { AmendmentSummary, Decision, IssuedDocument, SignedRecord } from "#schemas/decision.ts";
import type { PrintedAwardee } from "#schemas/documents/document.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/** Builds the record that is embedded in a decision's PDF and signed with it. Returns undefined before approval. */
export function buildSignedRecord(decision: Decision, printed: readonly PrintedAwardee[]): SignedRecord | undefined {
  const { id, award, year, sessionId, approval, awardees, amends, signedCopy } = decision;
  if (!approval) return undefined;
  const { name, signsAs, at, by, draft } = approval;
  return {
    decisionId: id,
    award,
    year,
    ...(sessionId !== undefined && { sessionId }),
    approval: {
      name,
      at,
      by,
      draft,
      ...(signsAs !== undefined && { signsAs }),
    },
    awardees: awardees.map(({ nominationId, nominee }, index) => ({
      ...(printed[index] ?? { name: nominee.name }),
      nominationId,
      nominee: nominee.kind,
      organisationId: nominee.organisationId,
      ...(nominee.namesake !== undefined && { namesake: nominee.namesake }),
    })),
    ...(signedCopy && { signedCopy }),
    ...(amends && {
      amends: {
        act: amends.act,
        decisionId: amends.decisionId,
        number: amends.number,
        date: amends.date,
        changes: amends.changes,
      },
    }),
  };
}

/** The content of a decision file with a valid signature: the printed text and its record. */
export type SignedDocument = IssuedDocument & {
  readonly number: DecisionNumber;
  readonly date: string;
  readonly record: SignedRecord;
};

/** One fact as stored in the database (`recorded`) and as read from the signed file (`found`). */
export type FactComparison = {
  readonly what: string;
  readonly recorded: unknown;
  readonly found: unknown;
};

/**
 * Compares a stored decision with its signed file and returns the facts that differ. This exposes database tampering,
 * since the file cannot be altered without breaking its signature.
 */
export function findSignedMismatches(
  decision: Decision,
  { number, date, signature, audit, record }: SignedDocument,
): FactComparison[] {
  const stored = buildSignedRecord(decision, decision.amends?.lines ?? formatAwardeeLines(decision, []));
  const hasUnits = record.awardees.some(({ organisationId }) => organisationId !== undefined);
  // Places are ignored, because they come from the registry and may have changed.
  const withoutPlaces = (all: SignedRecord["awardees"] = []) =>
    all.map(({ place: _place, organisationId, ...awardee }) => ({
      ...awardee,
      ...(hasUnits && { organisationId }),
    }));
  return [
    { what: "number", recorded: decision.number, found: number },
    { what: "date", recorded: decision.date, found: date },
    {
      what: "awardees",
      recorded: withoutPlaces(stored?.awardees),
      found: withoutPlaces(record.awardees),
    },
    { what: "signer", recorded: decision.approval?.name, found: signature.name },
    { what: "tally digest", recorded: decision.tallyDigest, found: audit?.tally },
    { what: "audit digest", recorded: decision.chainHead, found: audit?.chain },
    ...(
      [
        "decisionId",
        "award",
        "year",
        "sessionId",
        "approval",
        "amends",
        "signedCopy",
      ] as const satisfies (keyof SignedRecord)[]
    ).map((what) => ({ what, recorded: stored?.[what], found: record[what] })),
  ].filter(({ recorded, found }) => canonicalJson(recorded) !== canonicalJson(found));
}

/**
 * Derives the `amendedBy` entry for the original decision from an amendment's signed file. Returns undefined if the
 * file is not an amendment.
 */
export const amendmentFromSignedDocument = ({ number, date, record }: SignedDocument): AmendmentSummary | undefined =>
  record.amends && {
    by: record.decisionId,
    act: record.amends.act,
    number,
    date,
    nominationIds: record.awardees.map(({ nominationId }) => nominationId),
    changes: record.amends.changes,
  };
