import { formatDecisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import { type SignedFileDeps, loadVerifiedDecision } from "../signed-file.ts";
import {
  type FileComparison,
  compareFileDigests,
  toDecisionLink,
  type FileDigests,
} from "./file-comparison.rules.ts";
import { type DecisionVerification, buildPublishedFacts } from "./published-facts.rules.ts";

/** Dependencies for verifying that a decision is authentic. */
export type VerificationDeps = SignedFileDeps & Pick<Deps, "decisions">;

/**
 * Verifies the decision with a number and year against its signed files. Returns undefined if there
 * is no such decision.
 */
export const loadDecisionVerification =
  (deps: VerificationDeps) =>
  async (number: number, year: number): Promise<DecisionVerification | undefined> => {
    const decision = await deps.decisions.findByNumber(number, year);
    const verified = await loadVerifiedDecision(deps)(number, year, decision);
    if (!verified) {
      const proof = decision?.state === "numbered" ? "awaited" : "altered";
      const empty = { file: undefined, facts: undefined, honoured: [], units: [] };
      return decision && { number: formatDecisionNumber(number), proof, ...empty };
    }
    const { file, paper, amendedBy, contradictions } = verified;
    return {
      number: formatDecisionNumber(number),
      file,
      proof: paper ? (contradictions.length > 0 ? "contradicted" : "confirmed") : "unread",
      facts: paper && buildPublishedFacts(paper, amendedBy, decision?.state),
      honoured: (paper?.record.awardees ?? []).map(({ nominee: kind }) => ({ nominee: { kind } })),
      units: (paper?.record.awardees ?? []).map(({ nominationId, nominee }) =>
        nominee === "collective"
          ? decision?.awardees.find((awardee) => awardee.nominationId === nominationId)?.nominee
              .organisationId
          : undefined,
      ),
    };
  };

/** Builds the JSON representation of a verification result, with the same facts as the page. */
export const toVerificationJson = ({ number, proof, facts, file }: DecisionVerification) => ({
  number,
  proof,
  ...facts,
  ...(file && { sha256: file.sha256, size: file.bytes.length }),
});

/**
 * Compares a visitor's file with an issued decision. For `linked` (digests from an external link)
 * nothing is compared.
 */
export const compareWithIssuedFile =
  ({ decisions }: Pick<Deps, "decisions">) =>
  async (
    { file, facts }: DecisionVerification,
    digests: FileDigests | "linked" | undefined,
  ): Promise<FileComparison | undefined> => {
    if (digests === "linked") return { outcome: "linked" };
    if (!digests) return undefined;
    const other = toDecisionLink(await decisions.findByFileHash(digests.sha256));
    return compareFileDigests(digests, file, other, facts?.amends);
  };
