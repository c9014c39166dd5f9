import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { resolveAwardeeUnits } from "../archive/awardee-units.ts";
import { listSignedLines } from "../archive/signed-awards.rules.ts";
import { loadSignedCopies } from "../archive/signed-copies.ts";
import { type SignedFileDeps, loadLaterAmendments, loadVerifiedDecision } from "../archive/signed-file.ts";
import { type FileComparison, compareFileDigests, type FileDigests } from "./file-comparison.rules.ts";
import { listLineChanges, type DecisionVerification, buildPublishedFacts } from "./published-facts.rules.ts";
import type { VisitorFileIdentity } from "./recognised-file.rules.ts";

export type VerificationDeps = SignedFileDeps & Pick<Deps, "decisions" | "nominations">;

/**
 * Verifies the decision with a number and year against its signed files. Returns undefined if there is no such
 * decision.
 */
export async function loadDecisionVerification(
  deps: VerificationDeps,
  number: DecisionNumber,
  year: number,
): Promise<DecisionVerification | undefined> {
  const decision = await deps.decisions.findByNumber(number, year);
  const verified = await loadVerifiedDecision(deps, number, year, decision);
  if (!verified) return decision && describeUnverified(number, decision);

  const { file, paper, amendedBy, contradictions } = verified;
  const lines = paper ? listSignedLines(paper, amendedBy, decision) : [];
  const [{ units, isContradicted }, copies, followedBy] = await Promise.all([
    resolveAwardeeUnits(deps, lines),
    loadSignedCopies(deps, file.paper.record),
    paper ? loadLaterAmendments(deps, paper) : [],
  ]);
  const later = { amendedBy, followedBy };

  const proofOfPaper = isContradicted || contradictions.length > 0 ? "contradicted" : "confirmed";
  return {
    number: formatDecisionNumber(number),
    file: copies.current ?? {
      sha256: file.sha256,
      size: file.bytes.length,
      bytes: file.bytes,
    },
    isSample: file.paper.mode === "mock",
    proof: paper ? proofOfPaper : "unread",
    ...(!decision && { recordMissing: true }),
    facts: paper && buildPublishedFacts(paper, later, decision?.state, copies),
    paper,
    honoured: (paper?.record.awardees ?? []).map(({ nominee: kind }) => ({ nominee: { kind } })),
    units,
    changes: paper ? listLineChanges(paper, later) : [],
  };
}

/** A decision without a verified file has either just been numbered, or its file was altered or lost. */
function describeUnverified(number: DecisionNumber, { state }: Decision): DecisionVerification {
  const proof = state === "numbered" ? "awaited" : "altered";
  return { number: formatDecisionNumber(number), proof, file: undefined, facts: undefined, honoured: [], units: [] };
}

/** Builds the JSON representation of a verification result, with the same facts as the page. */
export const toVerificationJson = ({ number, proof, recordMissing, facts, file }: DecisionVerification) => ({
  number,
  proof,
  ...(recordMissing && { recordMissing }),
  ...facts,
  ...(file && { sha256: file.sha256, size: file.size }),
});

/**
 * Compares a visitor's file with an issued decision. For `linked` (digests from an external link) nothing is compared.
 */
export function compareWithIssuedFile(
  { file, facts }: DecisionVerification,
  digests: FileDigests | "linked" | undefined,
  recognised: VisitorFileIdentity | undefined,
): FileComparison | undefined {
  if (digests === "linked") return { outcome: "linked" };
  const isReplaced = facts?.replacements?.some(
    ({ replaces }) => replaces === digests?.sha256 && replaces !== file?.sha256,
  );
  if (isReplaced) return { outcome: "replaced" };
  return digests && compareFileDigests(digests, file, recognised, facts?.amends);
}
