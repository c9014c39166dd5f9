import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { firstImportedYear } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { tryRead } from "./read-records.ts";
import { describeRow } from "./verify-award-rows.ts";

/** Names each award row that passes for one from a registry file, but was not loaded as it is. */
export async function verifyImportedAwards({
  clock,
  importedAwards,
}: Pick<Deps, "clock" | "importedAwards">): Promise<VerificationCheck> {
  const lastYear = yearOf(toLocalDate(clock.now())) + 1;
  const years = Array.from({ length: lastYear - firstImportedYear + 1 }, (_, index) => lastYear - index);
  const result = await tryRead("an imported award", async () =>
    (await mapInBatches(years, importedAwards.listUnauthentic))
      .flat()
      .map(({ award, key }) => `the imported award at ${key} has no valid signature: ${describeRow(award)}`),
  );
  return {
    checked: "Awards from a registry file compared with the signatures made when they were loaded.",
    differences: result.outcome === "read" ? result.found : [result.why],
  };
}
