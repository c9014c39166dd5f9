import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { isTeamAward, lineageNames, selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { uniqueNumbers } from "../archive/archived-decisions.ts";
import { resolveAwardeeUnits } from "../archive/awardee-units.ts";
import { isAwardOfLineage, listSignedAwards, parseCitedDecision } from "../archive/signed-awards.rules.ts";
import { loadVerifiedDecision, type SignedFileDeps } from "../archive/signed-file.ts";

/** A unit's awards, newest first. */
export type UnitAwards = {
  /** Read from signed decisions. */
  readonly signed: readonly (PastAward & { readonly isSample: boolean })[];
  /** Loaded from a data file and unchanged since, but without a signed decision. Awards entered by hand are not public. */
  readonly unsigned: readonly PastAward[];
};

type UnitAwardDeps = SignedFileDeps & Pick<Deps, "decisions" | "importedAwards" | "issued" | "nominations">;

/**
 * Loads the awards of a unit and its predecessors. The locked index and the table's rows only say which decisions to
 * read; each award comes from the signed file, or is an imported row whose signature is valid.
 */
export async function loadUnitAwards(
  deps: UnitAwardDeps,
  unit: Organisation,
  lineage: readonly Organisation[],
): Promise<UnitAwards> {
  const nominee = { kind: "collective", name: unit.name, organisationId: unit.id } as const;
  const [rows, imported, indexed] = await Promise.all([
    loadPastAwards(deps, nominee),
    mapInBatches(lineage, ({ id }) => deps.importedAwards.listAuthentic(id)),
    mapInBatches(lineage, ({ id }) => deps.issued.listUnitDecisions(id)),
  ]);
  const cited = rows.flatMap((row) => parseCitedDecision(row) ?? []);
  const decisions = await mapInBatches(uniqueNumbers([...indexed.flat(), ...cited]), (number) =>
    loadAwardsOfDecision(deps, number, lineage),
  );
  const issuedHere = new Set(decisions.flatMap((decision) => decision?.citation ?? []));
  return {
    signed: decisions
      .flatMap((decision) => decision?.awards ?? [])
      .reverse()
      .sort((a, b) => b.year - a.year),
    unsigned: selectNomineeHistory(nominee, imported.flat(), lineageNames(lineage)).filter(
      ({ citation = "" }) => !issuedHere.has(citation),
    ),
  };
}

async function loadAwardsOfDecision(
  deps: UnitAwardDeps,
  { number, year }: NumberInYear,
  lineage: readonly Organisation[],
) {
  const stored = await deps.decisions.findByNumber(number, year);
  const verified = await loadVerifiedDecision(deps, number, year, stored);
  if (!verified) return undefined;
  const { file, paper, amendedBy } = verified;
  const granted = paper ? listSignedAwards(paper, amendedBy, stored) : [];
  const awards = granted.filter(
    (award) => isAwardOfLineage(award, lineage) && !isTeamAward(award.row, lineageNames(lineage)),
  );
  const { units } = await resolveAwardeeUnits(deps, awards);
  return {
    citation: `${formatDecisionNumber(number)}, ${file.paper.date}`,
    awards: awards
      .filter((_, index) => units[index] !== undefined)
      .map(({ row }) => ({ ...row, isSample: file.paper.mode === "mock" })),
  };
}
