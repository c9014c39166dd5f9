import type { Decision } from "../../../schemas/decision.ts";
import type { VerificationCheck } from "../../../schemas/audit/verification.ts";
import { type SignedFileDeps, loadVerifiedDecision } from "../../decisions/archive/signed-file.ts";
import {
  formatDecisionNumber,
  yearOf,
} from "../../../schemas/rules/decisions/decision-number.rules.ts";
import type { Deps } from "../../ports/deps.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead } from "./read-records.ts";

type NumberAndDate = Pick<Decision, "number" | "date">;

/** Compares a decision's record with the data embedded in its signed PDF. */
export async function verifyAgainstSignedFile(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const { number, date }: NumberAndDate = decision;
  if (number === undefined || date === undefined || decision.state === "numbered") return [];
  const checked =
    "Record compared with the signed file: number, date, signer, award, awardees, digests and later amendments.";
  const result = await tryRead("a signed file", () =>
    loadVerifiedDecision(deps, number, yearOf(date), decision),
  );
  if (result.outcome === "corrupt") return [{ checked, differences: [result.why] }];
  if (!result.found) {
    const name = formatDecisionNumber(number);
    return [
      {
        checked,
        differences: [
          `expected exactly one file with the number ${name} and the system's signature`,
        ],
      },
    ];
  }
  const { paper, contradictions, amendedBy } = result.found;
  if (!paper) {
    const reason =
      "the file embeds no record (data format 1), and the stored record does not reproduce its text";
    return [{ checked, differences: [reason] }];
  }
  const listedIds = new Set((decision.amendedBy ?? []).map(({ by }) => by));
  return [
    {
      checked,
      differences: [
        ...listDifferences(contradictions),
        ...amendedBy
          .filter(({ by }) => !listedIds.has(by))
          .map(
            (amendment) =>
              `the signed file of ${formatDecisionNumber(amendment.number)} amends this decision, but the record does not list it`,
          ),
      ],
    },
  ];
}

/**
 * Reports a decision number that has a signed PDF in the archive but no record. Returns undefined
 * if there is no such PDF.
 */
export async function verifyMissingDecision(
  deps: SignedFileDeps & Pick<Deps, "decisions">,
  number: number,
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
