import { loadSeasonNominations } from "#functions/nominations/dossier/season-nominations.ts";
import { loadAwardsByUnit } from "#functions/nominations/eligibility/past-awards.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { getPresentRowName } from "#schemas/rules/award-standing.rules.ts";
import { findPresentMark } from "#schemas/rules/former-names.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { KnownPerson } from "./list-namesakes.rules.ts";

/**
 * Loads the people of some units whom a list may mean: those with an award, a nomination in the season, or an entry in
 * one of the alliance's signed papers, whose award may still be unconfirmed. Also loads the season's open dossiers for
 * a giấy khen.
 */
export async function loadKnownPeople(
  deps: Pick<Deps, "nominations" | "registry">,
  season: Season,
  unitIds: readonly string[],
  papers: readonly ProvinceSubmission[],
): Promise<{ readonly known: KnownPerson[]; readonly dossiers: Nomination[] }> {
  const [units, nominations, queued] = await Promise.all([
    loadAwardsByUnit(deps, unitIds),
    mapInBatches(unitIds, (id) => loadSeasonNominations(deps, season, id)),
    loadQueuedDossiers(deps, season),
  ]);
  const awarded = [...units].flatMap(([organisationId, { awards, names }]) =>
    awards
      .filter(({ nominee }) => !names.includes(nominee))
      .map((past) => ({ name: getPresentRowName(past), namesake: findPresentMark(past), organisationId })),
  );
  const signed = papers
    .flatMap(({ issue, entries }) => (issue ? entries : []))
    .flatMap(({ name, nominee }) => (nominee ? { ...nominee, name } : []));
  const named = [...signed, ...nominations.flat().map(({ nominee }) => nominee)];
  // A returned dossier is in no stage's queue.
  const dossiers = [...nominations.flat(), ...queued].filter(isOpenCommendation);
  const applicants = dossiers.map(({ nominee }) => ({ ...nominee, hasDossier: true }));
  return { known: [...awarded, ...[...named, ...applicants].filter(({ kind }) => kind === "individual")], dossiers };
}

const isOpenCommendation = ({ award, state, provinceSubmission }: ListedNomination): boolean =>
  award === "COMMENDATION" && (state === "in-stage" || state === "returned") && !provinceSubmission;

/**
 * Two lists serve any number of collectives, but miss a collective's returned dossier. They may lag, so each dossier is
 * read again by key.
 */
async function loadQueuedDossiers({ nominations }: Pick<Deps, "nominations">, season: Season): Promise<Nomination[]> {
  const queues = (["province-review", "dispatch"] as const).map((stage) =>
    listAllPages((cursor) => nominations.listByStage(season.id, stage, { limit: 200, cursor })),
  );
  const ids = (await Promise.all(queues)).flat().flatMap((one) => (isOpenCommendation(one) ? one.id : []));
  return nominations.findMany([...new Set(ids)]);
}
