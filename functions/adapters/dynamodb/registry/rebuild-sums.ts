import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Decision } from "#schemas/decision.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import { Organisation, PastAward, Season } from "#schemas/registry/registry.ts";
import { AwardSum, GrantSum, NominationSum } from "#schemas/report-sums.ts";
import {
  selectNomineeHistory,
  organisationLineage,
  lineageNames,
  classifyNominee,
} from "#schemas/rules/award-history.rules.ts";
import {
  aggregateAwards,
  zeroNominationSum,
  awardSumKey,
  aggregateNominations,
} from "#schemas/rules/fairness-sums.rules.ts";
import { mergeGrantSums, grantSumDeltas, grantSumKey, mapGrantCounts } from "#schemas/rules/result-sums.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { dynamoSessions } from "../dynamo-sessions.ts";
import { indexPartitions } from "../index-partitions.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildComparisonWrites } from "../report-sums.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildAwardKey } from "./registry-writes.ts";

/**
 * Builds the writes that backfill the nominee name index, the nomination totals and the sessions' score comparisons.
 */
export async function rebuildNominationSums(table: WorkTable): Promise<TableWrite[]> {
  const seasons = await table.queryTracked(Season, {
    index: "byPlace",
    partition: indexPartitions.placeOfSeasons(),
  });
  const batches = await mapInBatches(seasons, ({ id }) =>
    table.queryAll(ReportedNomination, { partition: keys.season(id).PK, prefix: "NOMINATED#" }),
  );
  const counted = await loadStandings(table, batches.flat(), seasons);

  const before = await table.queryAll(NominationSum, {
    partition: keys.nominationSum("", "", "").PK,
  });
  return [
    ...buildReplacementWrites(
      before.map(zeroNominationSum),
      aggregateNominations(counted),
      ({ seasonId, award, allianceId }) => keys.nominationSum(seasonId, award, allianceId),
    ),
    ...(await loadAnnouncedSessions(table, seasons)).flatMap(buildComparisonWrites),
  ];
}

/** Adds the nominee's standing to each entry that was stored without one. */
async function loadStandings(
  table: WorkTable,
  entries: readonly ReportedNomination[],
  seasons: readonly Season[],
): Promise<ReportedNomination[]> {
  const organisationsById = await loadWithPredecessors(
    table,
    entries.map(({ nominee }) => nominee.organisationId),
  );
  const awards = await mapInBatches([...organisationsById.keys()], (id) =>
    table.queryAll(PastAward, { partition: keys.organisation(id).PK, prefix: "AWARD#" }),
  );

  const yearOf = new Map(seasons.map(({ id, year }) => [id, year]));
  return entries.map((entry): ReportedNomination => {
    const lineage = organisationLineage(entry.nominee.organisationId, organisationsById);
    const lineageAwards = awards.flat().filter((award) => lineage.some(({ id }) => id === award.organisationId));
    const history = selectNomineeHistory(entry.nominee, lineageAwards, lineageNames(lineage));
    return {
      standing: classifyNominee(history, yearOf.get(entry.seasonId) ?? 0, lineage[0]),
      ...entry,
    };
  });
}

/** Builds the writes that recompute the totals of awards granted by numbered decisions. */
export async function rebuildGrantSums(table: WorkTable): Promise<TableWrite[]> {
  const seasons = await table.queryTracked(Season, {
    index: "byPlace",
    partition: indexPartitions.placeOfSeasons(),
  });
  const batches = await mapInBatches(seasons, ({ id }) =>
    table.queryTracked(Decision, {
      index: "byPlace",
      partition: indexPartitions.placeOfDecisions(id),
    }),
  );
  const numbered = batches.flat().filter(({ number }) => number !== undefined);
  const ids = numbered.flatMap(({ awardees }) => awardees.map(({ nominee }) => nominee.organisationId));
  const organisations = await table.getMany(Organisation, [...new Set(ids)].map(keys.organisation));
  const before = await table.queryAll(GrantSum, { partition: keys.grantSum("").PK });
  return buildReplacementWrites(
    before.map((sum) => mapGrantCounts(sum, () => 0)),
    mergeGrantSums(numbered.flatMap((decision) => grantSumDeltas(decision, organisations))),
    (sum) => keys.grantSum(grantSumKey(sum)),
  );
}

/** Builds the writes that recompute the award totals for the years in a data file, and for `extraYears`. */
export async function rebuildAwardSums(
  table: WorkTable,
  { pastAwards, organisations }: RegistryFile,
  extraYears: readonly number[],
): Promise<TableWrite[]> {
  const years = [...new Set([...extraYears, ...pastAwards.map(({ year }) => year)])];
  if (years.length === 0) return [];
  const awardsByKey = new Map(
    [...(await loadAwards(table, years)), ...pastAwards].map((entry) => [canonicalJson(buildAwardKey(entry)), entry]),
  );
  const ids = [...new Set([...awardsByKey.values()].map(({ organisationId }) => organisationId))];
  const registered = await table.getMany(Organisation, ids.map(keys.organisation));
  const sums = aggregateAwards([...awardsByKey.values()], [...registered, ...organisations]);
  const before = await table.queryAll(AwardSum, { partition: keys.awardSum("").PK });
  return buildReplacementWrites(
    before.flatMap((sum) => (years.includes(sum.year) ? [{ ...sum, awarded: 0 }] : [])),
    sums,
    (sum) => keys.awardSum(awardSumKey(sum)),
  );
}

/** The import has no permission to delete, so obsolete totals are overwritten with zeros. */
function buildReplacementWrites<Sum extends object>(
  earlier: readonly Sum[],
  current: readonly Sum[],
  keyOf: (sum: Sum) => ItemKey,
): TableWrite[] {
  const rows = new Map([...earlier, ...current].map((sum) => [keyOf(sum).SK, sum]));
  return [...rows.values()].map((sum) => ({ put: { ...keyOf(sum), ...sum } }));
}

async function loadAwards(table: WorkTable, years: readonly number[]): Promise<PastAward[]> {
  const batches = await mapInBatches(years, (year) =>
    table.queryTracked(PastAward, {
      index: "byPlace",
      partition: indexPartitions.placeOfAwards(year),
    }),
  );
  return batches.flat();
}

async function loadAnnouncedSessions(table: WorkTable, seasons: readonly Season[]) {
  const sessions = dynamoSessions(table);
  const heads = (await mapInBatches(seasons, ({ id }) => sessions.listBySeason(id))).flat();
  const ended = heads.filter(({ state }) => state === "announced");
  const batches = await mapInBatches(ended, ({ id }) => sessions.find(id));
  return batches.filter((session) => session !== undefined);
}

async function loadWithPredecessors(
  table: WorkTable,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Organisation>> {
  const organisationsById = new Map<string, Organisation>();
  let pendingIds = [...new Set(ids)];
  while (pendingIds.length > 0) {
    const batches = await table.getMany(Organisation, pendingIds.map(keys.organisation));
    for (const entry of batches) organisationsById.set(entry.id, entry);
    pendingIds = batches.flatMap(({ predecessors }) => predecessors).filter((id) => !organisationsById.has(id));
  }
  return organisationsById;
}
