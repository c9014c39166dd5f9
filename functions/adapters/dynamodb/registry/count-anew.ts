import { Decision } from "../../../../schemas/decision.ts";
import { Nominated } from "../../../../schemas/nomination.ts";
import type { RegistryFile } from "../../../../schemas/registry-file.ts";
import { Organisation, PastAward, Season } from "../../../../schemas/registry.ts";
import { AwardSum, GrantSum, NominationSum } from "../../../../schemas/report-sums.ts";
import { canonical } from "../../../../schemas/values/audit-chain.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import {
  awardHistory,
  lineOf,
  namesOf,
  standing,
} from "../../../../schemas/rules/award-history.rules.ts";
import {
  awardSumsOf,
  emptied,
  placeOfSum,
  sumsOf,
} from "../../../../schemas/rules/fairness-sums.rules.ts";
import {
  addedTogether,
  grantSumsOf,
  placeOfGrant,
  withCounts,
} from "../../../../schemas/rules/result-sums.rules.ts";
import { placeOfNominee } from "../dynamo-nominations.ts";
import { dynamoSessions } from "../dynamo-sessions.ts";
import { type Key, keys, lists } from "../keys.ts";
import { comparedWrites } from "../report-sums.ts";
import type { Write } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { keyOfAward } from "./registry-writes.ts";

/** Where nominees are found, their sums, and what sessions say of scores, for data of before they were kept. */
export const nominationsAnew = async (table: WorkTable): Promise<Write[]> => {
  const seasons = await table.all(Season, {
    index: "byPlace",
    partition: lists.placeOfSeasons(),
  });
  const found = await fewAtOnce(seasons, ({ id }) =>
    table.all(Nominated, { partition: keys.season(id).PK, prefix: "NOMINATED#" }),
  );
  const known = await withPredecessors(
    table,
    found.flat().map(({ nominee }) => nominee.organisationId),
  );
  const awards = await fewAtOnce([...known.keys()], (id) =>
    table.all(PastAward, { partition: keys.organisation(id).PK, prefix: "AWARD#" }),
  );
  const yearOf = new Map(seasons.map(({ id, year }) => [id, year]));
  const counted = found.flat().map((one): Nominated => {
    const line = lineOf(one.nominee.organisationId, known);
    const had = awards.flat().filter((award) => line.some(({ id }) => id === award.organisationId));
    const history = awardHistory(one.nominee, had, namesOf(line));
    return { standing: standing(history, yearOf.get(one.seasonId) ?? 0, line[0]), ...one };
  });
  const before = await table.all(NominationSum, { partition: keys.nominationSum("", "", "").PK });
  return [
    ...found.flat().flatMap((one): Write[] => {
      const set = placeOfNominee(one);
      return "queuePK" in set ? [{ at: keys.nominated(one.seasonId, one.id), set }] : [];
    }),
    ...inPlaceOf(before.map(emptied), sumsOf(counted), ({ seasonId, award, allianceId }) =>
      keys.nominationSum(seasonId, award, allianceId),
    ),
    ...(await announced(table, seasons)).flatMap(comparedWrites),
  ];
};

/** The sums of what decisions granted, for those of before they were kept. */
export const grantsAnew = async (table: WorkTable): Promise<Write[]> => {
  const seasons = await table.all(Season, {
    index: "byPlace",
    partition: lists.placeOfSeasons(),
  });
  const found = await fewAtOnce(seasons, ({ id }) =>
    table.all(Decision, { index: "byPlace", partition: lists.placeOfDecisions(id) }),
  );
  const numbered = found.flat().filter(({ number }) => number !== undefined);
  const ids = numbered.flatMap(({ awardees }) =>
    awardees.map(({ nominee }) => nominee.organisationId),
  );
  const organisations = await table.getMany(Organisation, [...new Set(ids)].map(keys.organisation));
  const before = await table.all(GrantSum, { partition: keys.grantSum("").PK });
  return inPlaceOf(
    before.map((sum) => withCounts(sum, () => 0)),
    addedTogether(numbered.flatMap((decision) => grantSumsOf(decision, organisations))),
    (sum) => keys.grantSum(placeOfGrant(sum)),
  );
};

/** The sums of awards of the years of which a data file has some, and of other years. */
export const awardsAnew = async (
  table: WorkTable,
  { pastAwards, organisations }: RegistryFile,
  others: readonly number[],
): Promise<Write[]> => {
  const years = [...new Set([...others, ...pastAwards.map(({ year }) => year)])];
  if (years.length === 0) return [];
  const all = new Map(
    [...(await awardsOf(table, years)), ...pastAwards].map((one) => [
      canonical(keyOfAward(one)),
      one,
    ]),
  );
  const ids = [...new Set([...all.values()].map(({ organisationId }) => organisationId))];
  const registered = await table.getMany(Organisation, ids.map(keys.organisation));
  const sums = awardSumsOf([...all.values()], [...registered, ...organisations]);
  const before = await table.all(AwardSum, { partition: keys.awardSum("").PK });
  return inPlaceOf(
    before.flatMap((sum) => (years.includes(sum.year) ? [{ ...sum, awarded: 0 }] : [])),
    sums,
    (sum) => keys.awardSum(placeOfSum(sum)),
  );
};

/** Whoever loads a registry may not remove anything: what is no sum any more comes to nothing. */
const inPlaceOf = <Sum extends object>(
  earlier: readonly Sum[],
  now: readonly Sum[],
  keyOf: (sum: Sum) => Key,
): Write[] => {
  const rows = new Map([...earlier, ...now].map((sum) => [keyOf(sum).SK, sum]));
  return [...rows.values()].map((sum) => ({ put: { ...keyOf(sum), ...sum } }));
};

const awardsOf = async (table: WorkTable, years: readonly number[]): Promise<PastAward[]> => {
  const found = await fewAtOnce(years, (year) =>
    table.all(PastAward, { index: "byPlace", partition: lists.placeOfAwards(year) }),
  );
  return found.flat();
};

const announced = async (table: WorkTable, seasons: readonly Season[]) => {
  const sessions = dynamoSessions(table);
  const heads = (await fewAtOnce(seasons, ({ id }) => sessions.ofSeason(id))).flat();
  const ended = heads.filter(({ state }) => state === "announced");
  const found = await fewAtOnce(ended, ({ id }) => sessions.find(id));
  return found.filter((session) => session !== undefined);
};

const withPredecessors = async (
  table: WorkTable,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Organisation>> => {
  const known = new Map<string, Organisation>();
  let wanted = [...new Set(ids)];
  while (wanted.length > 0) {
    const found = await table.getMany(Organisation, wanted.map(keys.organisation));
    for (const one of found) known.set(one.id, one);
    wanted = found.flatMap(({ predecessors }) => predecessors).filter((id) => !known.has(id));
  }
  return known;
};
