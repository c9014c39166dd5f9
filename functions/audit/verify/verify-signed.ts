import { loadSignedCopies } from "#functions/decisions/archive/signed-copies.ts";
import { type SignedFileDeps, loadVerifiedDecision } from "#functions/decisions/archive/signed-file.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, SignedRecord } from "#schemas/decision.ts";
import type { SignedCopy } from "#schemas/documents/external-signing.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";

/** Compares a decision's record with the data embedded in its signed PDF. */
export async function verifyAgainstSignedFile(
  deps: SignedFileDeps & Pick<Deps, "decisions" | "signedCopies">,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const { number, date } = decision;
  if (number === undefined || date === undefined || decision.state === "numbered") return [];

  const checked =
    "Record compared with the signed file: number, date, signer, award, awardees, digests and later amendments.";
  const result = await tryRead("a signed file", () => loadVerifiedDecision(deps, number, yearOf(date), decision));
  if (result.outcome === "corrupt") return [{ checked, differences: [result.why] }];
  if (!result.found) {
    const name = formatDecisionNumber(number);
    return [
      {
        checked,
        differences: [`expected exactly one file with the number ${name} and the system's signature`],
      },
    ];
  }

  const { paper, contradictions, amendedBy } = result.found;
  if (!paper) {
    const reason = "the file embeds no record (data format 1), and the stored record does not reproduce its text";
    return [{ checked, differences: [reason] }];
  }

  const { signedCopy } = paper.record;
  const copyChecks = signedCopy
    ? [await verifySignedCopy(deps, signedCopy), ...(await verifyReplacements(deps, paper.record))]
    : [];

  const listedIds = new Set((decision.amendedBy ?? []).map(({ by }) => by));
  const unlistedAmendments = amendedBy
    .filter(({ by }) => !listedIds.has(by))
    .map(
      (amendment) =>
        `the signed file of ${formatDecisionNumber(amendment.number)} amends this decision, but the record does not list it`,
    );
  return [...copyChecks, { checked, differences: [...listDifferences(contradictions), ...unlistedAmendments] }];
}

/**
 * Checks that each replacement in the table has its locked entry. The reverse is not required, because a table that was
 * restored from a backup lacks the later ones.
 */
async function verifyReplacements(
  deps: Pick<Deps, "decisions" | "receipts" | "signedCopies">,
  record: SignedRecord,
): Promise<VerificationCheck[]> {
  const checked = "Replacements of the signed copy compared with their locked entries.";
  const result = await tryRead("the replacements of the signed copy", () =>
    Promise.all([loadSignedCopies(deps, record), deps.decisions.findReplacement(record.decisionId)]),
  );
  if (result.outcome === "corrupt") return [{ checked, differences: [result.why] }];

  const [{ replacements }, { confirmed, awaitsSigning }] = result.found;
  if (replacements.length + confirmed.length === 0) return [];

  const expectedToBeLocked = awaitsSigning ? confirmed.slice(0, -1) : confirmed;
  const unproven = expectedToBeLocked.filter(
    (entry) => canonicalJson(entry) !== canonicalJson(replacements[entry.position - 1]),
  );
  const byOnePerson = replacements.filter(({ filer, copy }) => filer.personId === copy.confirmer.personId);
  return [
    ...(await Promise.all(replacements.map(({ copy }) => verifySignedCopy(deps, copy)))),
    {
      checked: awaitsSigning ? `${checked} The last one is not locked or public yet.` : checked,
      differences: [
        ...unproven.map(({ position }) => `replacement ${position} differs from its locked entry, or has none`),
        ...byOnePerson.map(({ position }) => `one person filed and confirmed replacement ${position}`),
      ],
    },
  ];
}

async function verifySignedCopy(
  { signedCopies }: Pick<Deps, "signedCopies">,
  { sha256, kind, confirmer }: SignedCopy,
): Promise<VerificationCheck> {
  const result = await tryRead("the signed copy", () => signedCopies.isIntact(sha256));
  return {
    checked: `Signed copy (${kind}) with SHA-256 ${sha256}, confirmed by ${confirmer.name} at ${confirmer.at}. Its ink and certificates are not checked.`,
    differences: result.outcome === "read" && result.found ? [] : ["the signed copy is missing or changed"],
  };
}

/**
 * Reports a decision number that has a signed PDF in the archive but no record. Returns undefined if there is no such
 * PDF.
 */
export async function verifyMissingDecision(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  number: DecisionNumber,
  year: number,
): Promise<readonly VerificationCheck[] | undefined> {
  const history = await loadVerifiedDecision(deps, number, year, undefined);
  const name = formatDecisionNumber(number);
  const awardees = history?.paper?.record.awardees.map((line) => line.name).join(", ");
  return (
    history && [
      {
        checked: `Signed file of ${name}, found in the archive${awardees === undefined ? "" : `; it names ${awardees}`}.`,
        differences: [`the decision was issued, but the record of ${name} is missing`],
      },
    ]
  );
}
