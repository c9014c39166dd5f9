import type { ReportSumStore } from "#functions/ports/reports.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { AwardSum, SessionRankComparisons, GrantSum, NominationSum, StageSum } from "#schemas/report-sums.ts";
import { awardSumKey, nominationSumDeltas } from "#schemas/rules/fairness-sums.rules.ts";
import { grantSumDeltas, grantSumKey, stageSumDelta } from "#schemas/rules/result-sums.rules.ts";
import { compareVotesWithScores } from "#schemas/rules/votes/votes-and-scores.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { type ItemKey, keys } from "./keys.ts";
import { encodeCursor } from "./list-cursor.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/**
 * Creates the DynamoDB store of report totals. Each total is updated in the same transaction as the record that it
 * counts, so nothing is counted twice.
 */
export const dynamoReportSums = (table: WorkTable): ReportSumStore => ({
  listNominationSums: (seasonId, award) =>
    table.queryAll(NominationSum, {
      partition: keys.nominationSum("", "", "").PK,
      prefix: award === undefined ? `${seasonId}#` : keys.nominationSum(seasonId, award, "").SK,
    }),
  listAwardSums: (firstYear, lastYear) =>
    table.queryAll(AwardSum, {
      partition: keys.awardSum("").PK,
      prefix: `${firstYear}#`,
      throughPrefix: `${lastYear}#`,
    }),
  listComparedSessions: async (year, limit) => {
    const { PK: partition } = keys.comparedSession("", "");
    const cursor = encodeCursor(keys.comparedSession(String(year + 1), ""));
    const query = { partition, cursor, newestFirst: true, limit };
    return (await table.query(SessionRankComparisons, query)).items;
  },
  listGrantSums: (prefix) => table.queryAll(GrantSum, { partition: keys.grantSum("").PK, prefix }),
  listStageSums: (prefix) => table.queryAll(StageSum, { partition: keys.stageSum("", "", "").PK, prefix }),
});

/** Builds the writes that apply a nomination's change to the report totals. */
export const buildNominationSumWrites = (
  before: ReportedNomination | undefined,
  after: ReportedNomination,
): TableWrite[] =>
  nominationSumDeltas(before, after).map(({ seasonId, award, allianceId, revoked = 0, ...counts }) => ({
    at: keys.nominationSum(seasonId, award, allianceId),
    set: { seasonId, award, allianceId },
    add: { ...counts, revoked },
  }));

export const buildAwardSumWrite = ({ awarded, ...set }: AwardSum): TableWrite => ({
  at: keys.awardSum(awardSumKey(set)),
  set,
  add: { awarded },
});

/** Builds the write that stores an announced session's comparison of votes and scores, if it has one. */
export function buildComparisonWrites(session: Session): TableWrite[] {
  const comparisons = compareVotesWithScores(session);
  if (comparisons.length === 0) return [];
  const { id, seasonId, closesAt } = session;
  return [{ put: { ...keys.comparedSession(closesAt, id), seasonId, comparisons } }];
}

/** Builds the writes that add a newly numbered decision's awards to the report totals, or subtract them. */
export const buildGrantSumWrites = (decision: Decision, organisations: readonly Organisation[]): TableWrite[] =>
  grantSumDeltas(decision, organisations).map((sum) => buildIncrement(keys.grantSum(grantSumKey(sum)), sum));

/** Builds the write that adds a stage's first answer to the report totals. */
export function buildStageSumWrites(nomination: Nomination, stage: StageRecord): TableWrite[] {
  const sum = stageSumDelta(nomination, stage);
  return sum ? [buildIncrement(keys.stageSum(sum.half, sum.stage, sum.allianceId), sum)] : [];
}

/** Builds an update that sets the string fields and increments the non-zero counters. */
function buildIncrement(key: ItemKey, sum: Readonly<Record<string, string | number | undefined>>): TableWrite {
  const set: Record<string, string> = {};
  const add: Record<string, number> = {};
  for (const [name, value] of Object.entries(sum)) {
    if (typeof value === "string") set[name] = value;
    else if (value !== undefined && value !== 0) add[name] = value;
  }
  return { at: key, set, add };
}
