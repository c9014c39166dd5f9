import { buildAmendmentEntry, isRestoredAmendment } from "#functions/decisions/archive/legal-status.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { AmendmentSummary, Decision } from "#schemas/decision.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { listDifferences } from "./differences.rules.ts";

/** A decision and the other decisions that it refers to or that amend it. */
type AmendmentsEvidence = {
  readonly decision: Decision;
  readonly others: readonly Decision[];
};

/** Checks that a decision and the decisions it amends or is amended by refer to each other consistently. */
export const checkAmendments = ({ decision, others }: AmendmentsEvidence): VerificationCheck => ({
  checked: `Amendments: ${describeAmendments(decision)}; compared with the references in those decisions.`,
  differences: [
    ...diffAmendedDecision(decision, others),
    ...(decision.amendedBy ?? []).flatMap((entry) => diffAmendingDecision(decision, entry, others)),
    ...others.filter((other) => isUnlistedAmendment(other, decision)).map(describeUnlistedAmendment),
  ],
});

function describeAmendments({ amends, amendedBy = [] }: Decision): string {
  if (amends) return `it amends ${formatDecisionNumber(amends.number)}`;
  const names = amendedBy.map(({ number }) => formatDecisionNumber(number));
  return names.length === 0 ? "none" : `it is amended by ${names.join(", ")}`;
}

function diffAmendedDecision(decision: Decision, others: readonly Decision[]): string[] {
  const { amends, awardees } = decision;
  if (!amends) return [];
  const original = others.find(({ id }) => id === amends.decisionId);
  if (!original) return [`the amended decision ${amends.decisionId} is missing`];
  const awardeeIds = new Set(original.awardees.map(({ nominationId }) => nominationId));
  return [
    ...listDifferences([
      { what: "number of the amended decision", recorded: amends.number, found: original.number },
      { what: "date of the amended decision", recorded: amends.date, found: original.date },
    ]),
    ...awardees
      .filter(({ nominationId }) => !awardeeIds.has(nominationId))
      .map(({ nominee }) => `${nominee.name} is not an awardee of the amended decision`),
    ...(original.amendedBy ?? [])
      .filter(({ by }) => by === decision.id)
      .flatMap((entry) => diffAmendmentEntry(entry, decision)),
    ...(isUnlistedAmendment(decision, original)
      ? [`${formatDecisionNumber(amends.number)} does not list this decision as an amendment`]
      : []),
  ];
}

function diffAmendingDecision(decision: Decision, entry: AmendmentSummary, others: readonly Decision[]): string[] {
  const name = formatDecisionNumber(entry.number);
  const other = others.find(({ id }) => id === entry.by);
  // Only its signed file is left, with which `verifyAgainstSignedFile` compares the entry.
  if (isRestoredAmendment(decision, entry.by) && other?.number === undefined) return [];
  if (!other) return [`the amending decision ${name} (${entry.by}) is missing`];
  return other.amends?.decisionId === decision.id
    ? diffAmendmentEntry(entry, other)
    : [`${name} (${entry.by}) does not record that it amends this decision`];
}

/** Compares a stored `amendedBy` entry with the entry derived from the amending decision. */
function diffAmendmentEntry(entry: AmendmentSummary, { amends, number, date, ...amending }: Decision): string[] {
  const name = formatDecisionNumber(entry.number);
  if (!amends || number === undefined || date === undefined) {
    return [`${name} is listed as an amendment but was never issued`];
  }
  return listDifferences([
    {
      what: `what ${name} changes`,
      recorded: entry,
      found: buildAmendmentEntry({ ...amending, number, date }, amends),
    },
  ]);
}

/** Whether a published decision amends `other` but is missing from its `amendedBy` list. */
const isUnlistedAmendment = ({ id, state, amends }: Decision, other: Decision): boolean =>
  state === "published" && amends?.decisionId === other.id && !(other.amendedBy ?? []).some(({ by }) => by === id);

const describeUnlistedAmendment = ({ id, number }: Decision): string =>
  `${number === undefined ? id : formatDecisionNumber(number)} amends this decision but is not listed as an amendment`;
