import { type ArchiveDeps, listArchivedNumbers } from "#functions/decisions/archive/archived-decisions.ts";
import { readSignedPlaces } from "#functions/decisions/document/signed-places.rules.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";

type RecoveryDeps = ArchiveDeps & Pick<Deps, "decisions" | "registry">;

/**
 * Copies the signed addresses into the decisions whose units moved before the registry kept former addresses, once.
 * Idempotent.
 */
export async function recoverSignedPlaces(deps: RecoveryDeps): Promise<void> {
  const { decisions } = deps;
  if (await decisions.arePlacesRecovered()) return;
  for (const { number, year } of await listArchivedNumbers(deps)) {
    await retryOnConflict(async () => {
      const decision = await decisions.findByNumber(number, year);
      const signedPlaces = decision && (await findLostPlaces(deps, decision));
      if (signedPlaces) await decisions.save({ ...decision, signedPlaces });
    });
  }
  await decisions.markPlacesRecovered();
}

/** Undefined if the registry still gives the signed places. An amendment stores its own lines. */
async function findLostPlaces(
  { archive, extractDecisionData, registry }: RecoveryDeps,
  decision: Decision,
): Promise<string[] | undefined> {
  const { file, amends, seasonId, awardees } = decision;
  if (!file || amends || decision.signedPlaces) return undefined;
  const [bytes, season, units] = await Promise.all([
    archive.read(file),
    registry.findSeason(seasonId),
    registry.findOrganisations(awardees.map(({ nominee }) => nominee.organisationId)),
  ]);
  const paper = extractDecisionData(bytes);
  if (!paper || !season) return undefined;
  const signed = readSignedPlaces(paper, decision, season.kind);
  const lines = formatAwardeeLines(decision, units);
  return lines.every(({ place = "" }, index) => place === signed[index]) ? undefined : signed;
}
