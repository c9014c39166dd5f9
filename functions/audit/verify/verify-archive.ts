import { listArchivedNumbers, uniqueNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import type { SignedFileDeps } from "#functions/decisions/archive/signed-file.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { withCount } from "#schemas/values/plural.ts";
import { verifyAwardRows } from "./verify-award-rows.ts";
import { verifyImportedAwards } from "./verify-imported-awards.ts";
import { loadAllDecisionHeads } from "./verify-numbers.ts";
import { verifyAgainstSignedFile, verifyMissingDecision } from "./verify-signed.ts";

/** No season can be of an earlier year. */
const firstAwardYear = 2000;

/**
 * Compares every signed decision in the archive with the tables, and every award row with the archive or its own
 * signature. After a restore it names the decisions and awards that the tables lack.
 */
export async function verifyArchive(
  deps: SignedFileDeps & Pick<Deps, "clock" | "decisions" | "importedAwards" | "nominations" | "signedCopies">,
): Promise<readonly VerificationCheck[]> {
  const recorded = (await loadAllDecisionHeads(deps)).flatMap(({ number, date }) =>
    number === undefined || date === undefined ? [] : { number, year: yearOf(date) },
  );
  const numbers = uniqueNumbers([...(await listArchivedNumbers(deps)), ...recorded]);
  const differences = await mapInBatches(numbers, async ({ number, year }) => {
    const decision = await deps.decisions.findByNumber(number, year);
    const name = `${formatDecisionNumber(number)}/${year}`;
    const checks =
      decision?.number === number
        ? await verifyAgainstSignedFile(deps, decision)
        : await verifyMissingDecision(deps, number, year);
    const found = checks?.flatMap((check) => check.differences) ?? ["there is no signed file"];
    return found.map((difference) => `${name}: ${difference}`);
  });
  const lastYear = yearOf(toLocalDate(deps.clock.now())) + 1;
  const years = Array.from({ length: lastYear - firstAwardYear + 1 }, (_, i) => lastYear - i);
  return [
    {
      checked: `${withCount(numbers.length, "decision")}: the archive's signed files compared with the tables.`,
      differences: differences.flat(),
    },
    await verifyAwardRows(deps, numbers, years),
    await verifyImportedAwards(deps),
  ];
}
