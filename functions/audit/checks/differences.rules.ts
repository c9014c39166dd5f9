import type { FactComparison } from "#functions/decisions/archive/signed-record.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/** Returns an audit report line for each comparison whose recorded and recomputed values differ. */
export const listDifferences = (comparisons: readonly FactComparison[]): string[] =>
  comparisons
    .filter(({ recorded, found }) => canonicalJson(recorded) !== canonicalJson(found))
    .map(
      ({ what, recorded, found }) =>
        `${what}: the record says ${formatValue(recorded)}, but it is ${formatValue(found)}`,
    );

function formatValue(value: unknown): string {
  if (value === undefined) return "nothing";
  return typeof value === "string" ? value : canonicalJson(value);
}
