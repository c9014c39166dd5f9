import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, getAward, grantedAs, isAwardCode } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { RegisterRow } from "#schemas/registry/register-row.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { awardScope, holdsAward, listClaimants } from "#schemas/rules/award-claims.rules.ts";
import { awardRowStanding } from "#schemas/rules/award-standing.rules.ts";
import { findPresentMark } from "#schemas/rules/former-names.rules.ts";
import { proposedAward } from "#schemas/rules/registry/cluster.rules.ts";
import { createOwnAwardSelector, findAwardInScope } from "#schemas/rules/same-award.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { citeSubmission } from "../dispatch/citations.rules.ts";
import { loadEnteredAwardsByUnit } from "../eligibility/past-awards.ts";
import { loadStandingPapers } from "./load-standing-papers.ts";
import { areRivalAwards, type Asking, type Holder, toSearchKey } from "./repeats.rules.ts";

/** `seasons` are those within the scope of an asked award. `unitIds` are the nominees' units, across mergers. */
export type Search = {
  readonly season: Season;
  readonly seasons: readonly Season[];
  readonly asking: readonly Asking[];
  readonly unitIds: ReadonlySet<string>;
};

const isForLife = ({ award }: Pick<Asking, "award">): boolean => getAward(award).once;

/** Creates the test of which records are worth reading: a nominee's unit's, or anybody's of a medal's name. */
function createFilter({ asking, unitIds }: Search) {
  const awards = [...new Set(asking.map(({ award }) => award))];
  const medalKeys = new Set(asking.filter(isForLife).map(({ nominee }) => toSearchKey(nominee)));
  return {
    isAsked: (award: AwardCode | undefined) => award !== undefined && awards.some((one) => areRivalAwards(one, award)),
    isNear: (nominee: Nominee) =>
      unitIds.has(nominee.organisationId) || (medalKeys.size > 0 && medalKeys.has(toSearchKey(nominee))),
  };
}

/** Loads the held and awaited lines of the sent papers. */
export async function loadPaperHolders(
  deps: Pick<Deps, "nominations" | "registry" | "submissions">,
  search: Search,
  papers: readonly ProvinceSubmission[],
): Promise<Holder[]> {
  const { isAsked, isNear } = createFilter(search);
  const seasons = new Map(search.seasons.map((season) => [season.id, season]));
  // A second merit may earn a second commendation, so a list of those only warns.
  const sent = papers
    .filter(
      ({ issue, seasonId, kind, listSource }) => issue && seasons.has(seasonId) && !(kind === "decision" && listSource),
    )
    .filter(({ entries }) => entries.some(({ award }) => isAsked(award) || (award && isForLife({ award }))));
  const unitIds = sent
    .flatMap(({ entries }) => entries)
    .flatMap(({ nominee, name }) => (nominee && isNear({ ...nominee, name }) ? nominee.organisationId : []));

  const holders = (await loadStandingPapers(deps, sent, unitIds)).flatMap(({ paper, lines }) =>
    lines.flatMap(({ award, nominee, name, nominationId: id, answer }): Holder[] => {
      const season = seasons.get(paper.seasonId);
      const source = { kind: "paper", paper: citeSubmission(paper), answer } as const;
      return award && nominee && season ? [{ id, award, nominee: { ...nominee, name }, season, source }] : [];
    }),
  );

  const dossiers = await deps.nominations.findMany([...new Set(holders.flatMap(({ id }) => id ?? []))]);
  return holders.filter(
    ({ id, award }) => id === undefined || dossiers.some((one) => one.id === id && holdsAward(one, award)),
  );
}

/** Loads the holders in the histories of the nominees' units and, for a medal, in the whole province. */
export async function loadRegisterHolders(
  deps: Pick<Deps, "awardRegister" | "registry">,
  search: Search,
  alliances: readonly Organisation[],
): Promise<Holder[]> {
  const holders = await Promise.all([loadHistories(deps, search), searchMedals(deps, search, alliances)]);
  return holders.flat();
}

/** A unit's history never lags, and knows its awardees' former names. A dossier's claim covers all but a medal's name. */
async function loadHistories(deps: Pick<Deps, "registry">, { season, asking }: Search): Promise<Holder[]> {
  const wanted = asking.filter(
    (one) => isForLife(one) || (one.id === undefined && awardScope(one.award, season) === "year"),
  );
  const units = await loadEnteredAwardsByUnit(
    deps,
    wanted.map(({ nominee }) => nominee.organisationId),
  );
  const selectOwn = createOwnAwardSelector();

  const groups = Map.groupBy(wanted, ({ award, nominee }) => `${award} ${nominee.organisationId}`);
  return [...groups.values()].flatMap((group) =>
    group.flatMap(({ award, nominee }, index): Holder[] => {
      const { awards = [], names = [] } = units.get(nominee.organisationId) ?? {};
      const own = findAwardInScope(award, season, selectOwn(nominee, awards, names));
      const ofUnit = index === 0 ? awards.filter((past) => findAwardInScope(award, season, [past])) : [];
      return [
        ...ofUnit.map((past) => toHolder(award, past)),
        ...(own ? [{ award, nominee, source: { kind: "register", year: own.year } } as const] : []),
      ];
    }),
  );
}

/**
 * This search rests on an index. That is safe, because it only adds doubts about other units, and an award that it still
 * lacks is on its paper.
 */
async function searchMedals(
  { awardRegister }: Pick<Deps, "awardRegister">,
  { asking, unitIds }: Search,
  alliances: readonly Organisation[],
): Promise<Holder[]> {
  const provinces = alliances.map(({ province }) => province);
  const byName = new Map(asking.filter(isForLife).map((one) => [toSearchKey(one.nominee), one]));
  const found = await mapInBatches([...byName.values()], async ({ award, nominee }) => {
    const rows = await listAllPages((cursor) => awardRegister.searchByName(nominee.name, provinces, cursor));
    return rows
      .filter((row) => row.award === grantedAs(award) && isStanding(row) && !unitIds.has(row.organisationId))
      .map((row) => toHolder(award, row));
  });
  return found.flat();
}

const isStanding = (row: RegisterRow): boolean =>
  awardRowStanding(row).state === "held" || ("issuer" in row && row.state === "waiting");

/** Only people are compared by name, so every row is read as a person's. */
function toHolder(award: AwardCode, row: RegisterRow): Holder {
  const { organisationId, year } = row;
  const namesake = "issuer" in row ? row.namesake : findPresentMark(row);
  const { name } = awardRowStanding(row);
  const nominee = { kind: "individual", name, organisationId, ...(namesake !== undefined && { namesake }) } as const;
  return { award, nominee, source: { kind: "register", year } };
}

/** Loads the province's open and awarded dossiers. A flag's runner-up counts for the certificate that her bloc proposes. */
export async function loadDossierHolders(
  { nominations }: Pick<Deps, "nominations">,
  search: Search,
  alliances: readonly Organisation[],
): Promise<Holder[]> {
  if (search.asking.every((one) => one.id !== undefined && !isForLife(one))) return [];
  const { isAsked, isNear } = createFilter(search);
  const seasons = search.seasons.filter(
    ({ id, awards }) => id === search.season.id || awards.filter(isAwardCode).some(isAsked),
  );

  const found = await mapInBatches(seasons, async (season) => {
    const rows = (await nominations.listReported(season.id)).filter((row) => isAsked(proposedAward(row)));
    // A national season has every province's dossiers. A row lacks the name that an amendment gave.
    const alike = rows
      .filter(
        ({ allianceId, nominee }) =>
          search.unitIds.has(nominee.organisationId) || alliances.some(({ id }) => id === allianceId),
      )
      .filter(({ nominee, amended }) => isNear(nominee) || amended !== undefined);

    return (await nominations.findMany(alike.map(({ id }) => id))).flatMap((dossier): Holder[] => {
      const { id } = dossier;
      const award = proposedAward(dossier);
      const source = { kind: "dossier", id, year: season.year } as const;
      const claimants = holdsAward(dossier, award) ? listClaimants(dossier) : [];
      return claimants.map((nominee) => ({ id, award, nominee, season, source }));
    });
  });
  return found.flat();
}
