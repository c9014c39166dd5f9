import { listSignedAwards, parseCitedDecision } from "#functions/decisions/archive/signed-awards.rules.ts";
import { loadVerifiedDecision, type SignedFileDeps } from "#functions/decisions/archive/signed-file.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";
import { tryRead } from "./read-records.ts";

type RowDeps = SignedFileDeps & Pick<Deps, "decisions">;

/**
 * Compares the registry's award rows with the signed decisions. Each award of `decisions` must have its row, and each
 * row that claims a decision in their award years, or in `moreYears`, must be granted by that decision.
 */
export async function verifyAwardRows(
  deps: RowDeps,
  decisions: readonly NumberInYear[],
  moreYears: readonly number[] = [],
): Promise<VerificationCheck> {
  const result = await tryRead("an award row", () => diffRows(deps, decisions, moreYears));
  return {
    checked:
      "Award rows in the registry compared with the signed decisions: unit, name, award, year, citation, correction and revocation.",
    differences: result.outcome === "read" ? result.found : [result.why],
  };
}

/** Verifies the rows of a published decision, or of the decision that it amends. */
export async function verifyRowsOfDecision(deps: RowDeps, decision: Decision): Promise<readonly VerificationCheck[]> {
  const { number, date } = decision.amends ?? decision;
  if (decision.state !== "published" || number === undefined || date === undefined) return [];
  return [await verifyAwardRows(deps, [{ number, year: yearOf(date) }])];
}

async function diffRows(
  deps: RowDeps,
  decisions: readonly NumberInYear[],
  moreYears: readonly number[],
): Promise<string[]> {
  const loadGrants = createGrantLoader(deps);
  const grants = await mapInBatches(decisions, loadGrants);
  const expected = grants.flatMap(({ rows, isPublished }) => (isPublished ? rows : []));

  const years = new Set([...moreYears, ...expected.map(({ year }) => year)]);
  const byYear = (await mapInBatches([...years], deps.decisions.listAwardRows)).flat();
  const unitIds = new Set(expected.map(({ organisationId }) => organisationId).filter(Boolean));
  const byUnit = (await mapInBatches([...unitIds], deps.registry.listPastAwards)).flat();

  const claimed = [...byYear, ...byUnit].filter(({ decidedHere }) => decidedHere === true);
  const unfounded = await findUnfoundedRows(claimed, loadGrants);
  // Before data format 8, the later of two such awards in one year overwrote the row of the earlier.
  const missing = expected.filter((signed) => !byUnit.some((row) => holdsAward(row, signed)));

  return [
    ...new Set([
      ...missing.map((row) => `the signed award has no row: ${describeRow(row)}`),
      ...unfounded.map((row) => `no signed decision states this row: ${describeRow(row)}`),
      ...findDuplicateRows(byYear).map((row) => `this row is stored more than once: ${describeRow(row)}`),
    ]),
  ];
}

/** Returns the rows that the decision they cite does not grant. */
async function findUnfoundedRows(
  claimed: readonly PastAward[],
  loadGrants: ReturnType<typeof createGrantLoader>,
): Promise<PastAward[]> {
  // Each batch then holds different decisions, which are read together.
  const byCitation = Map.groupBy(claimed, ({ citation }) => citation);
  const unfounded = await mapInBatches([...byCitation.values()], async (rows) => {
    const cited = rows[0] && parseCitedDecision(rows[0]);
    const granted = cited && (await loadGrants(cited));
    if (!granted) return rows;
    return granted.isUnread ? [] : rows.filter((row) => !granted.facts.has(rowFacts(row)));
  });
  return unfounded.flat();
}

function findDuplicateRows(rows: readonly PastAward[]): PastAward[] {
  const equalRows = [...Map.groupBy(rows, rowFacts).values()];
  return equalRows.flatMap(([, second]) => (second?.decidedHere ? [second] : []));
}

/** Creates a loader of a decision's signed awards that reads each decision once. */
function createGrantLoader(deps: RowDeps) {
  const load = async ({ number, year }: NumberInYear) => {
    const stored = await deps.decisions.findByNumber(number, year);
    const verified = await loadVerifiedDecision(deps, number, year, stored);
    const { paper, amendedBy = [] } = verified ?? {};
    const rows = paper ? listSignedAwards(paper, amendedBy, stored).map(({ row }) => row) : [];
    return {
      rows,
      facts: new Set(rows.map(rowFacts)),
      isPublished: stored?.state !== "numbered" && stored?.state !== "issued",
      // The check of the decision itself reports a file that cannot be compared.
      isUnread: verified !== undefined && !paper,
    };
  };

  const cache = new Map<string, ReturnType<typeof load>>();
  return (decision: NumberInYear): ReturnType<typeof load> => {
    const key = `${formatDecisionNumber(decision.number)}/${decision.year}`;
    const grants = cache.get(key) ?? load(decision);
    cache.set(key, grants);
    return grants;
  };
}

const holdsAward = (row: PastAward, signed: PastAward): boolean =>
  row.decidedHere === true &&
  row.organisationId === signed.organisationId &&
  row.award === signed.award &&
  row.year === signed.year &&
  row.namesake === signed.namesake &&
  isSameName(row.nominee, signed.nominee);

function rowFacts(row: PastAward): string {
  const { organisationId, award, nominee, namesake, year, citation, correctedTo, amendedLine, revokedBy } = row;
  return canonicalJson({
    organisationId,
    award,
    nominee,
    namesake,
    year,
    citation,
    correctedTo,
    amendedLine,
    revokedBy,
  });
}

export const describeRow = (row: PastAward): string =>
  [
    `${row.award} of ${row.year} for ${row.nominee} (${row.organisationId})`,
    row.citation ?? "no citation",
    ...(row.correctedTo === undefined ? [] : [`corrected to ${row.correctedTo}`]),
    ...[row.amendedLine?.kind, row.amendedLine?.place].flatMap((part) => (part ? `amended to ${part.to}` : [])),
    ...(row.revokedBy === undefined ? [] : [`revoked by ${row.revokedBy}`]),
  ].join("; ");
