import type { Decision } from "../../../schemas/decision.ts";
import type { Nominated, Nomination } from "../../../schemas/nomination.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import {
  AwardSum,
  ComparedSession,
  GrantSum,
  NominationSum,
  StageSum,
} from "../../../schemas/report-sums.ts";
import type { Session } from "../../../schemas/session.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import { placeOfSum, sumsChanged } from "../../../schemas/rules/fairness-sums.rules.ts";
import { votesAndScores } from "../../../schemas/rules/votes-and-scores.rules.ts";
import { grantSumsOf, placeOfGrant, stageSumOf } from "../../../schemas/rules/result-sums.rules.ts";
import type { ReportSums } from "../../ports/reports.ts";
import { type Key, keys } from "./keys.ts";
import { writeCursor } from "./list-cursor.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** The sums of what reports count. They are written together with what they count, so they count it once. */
export const dynamoReportSums = (table: WorkTable): ReportSums => ({
  nominations: () => table.all(NominationSum, { partition: keys.nominationSum("", "", "").PK }),
  awards: () => table.all(AwardSum, { partition: keys.awardSum("").PK }),
  compared: async (year, most) => {
    const { PK: partition } = keys.comparedSession("", "");
    const cursor = writeCursor(keys.comparedSession(String(year + 1), ""));
    const asked = { partition, cursor, newestFirst: true, limit: most };
    return (await table.query(ComparedSession, asked)).items;
  },
  granted: (prefix) => table.all(GrantSum, { partition: keys.grantSum("").PK, prefix }),
  dealtWith: (prefix) => table.all(StageSum, { partition: keys.stageSum("", "", "").PK, prefix }),
});

/** Adds to the sums what changes of a nomination. */
export const nominationSumWrites = (before: Nominated | undefined, after: Nominated): Write[] =>
  sumsChanged(before, after).map(({ seasonId, award, allianceId, ...add }) => ({
    at: keys.nominationSum(seasonId, award, allianceId),
    set: { seasonId, award, allianceId },
    add,
  }));

/** Adds awards to their sum. */
export const awardSumWrite = ({ awarded, ...set }: AwardSum): Write => ({
  at: keys.awardSum(placeOfSum(set)),
  set,
  add: { awarded },
});

/** Keeps what an announced session says of votes and scores. */
export const comparedWrites = (session: Session): Write[] => {
  const comparisons = votesAndScores(session);
  if (comparisons.length === 0) return [];
  const { id, seasonId, closesAt } = session;
  return [{ put: { ...keys.comparedSession(closesAt, id), seasonId, comparisons } }];
};

/** Adds to the sums, or takes off them, what a decision grants that gets its number. */
export const grantSumWrites = (
  decision: Decision,
  organisations: readonly Organisation[],
): Write[] =>
  grantSumsOf(decision, organisations).map((sum) =>
    addition(keys.grantSum(placeOfGrant(sum)), sum),
  );

/** Adds the first answer to a stage to the sums. */
export const stageSumWrites = (nomination: Nomination, stage: StageRecord): Write[] => {
  const sum = stageSumOf(nomination, stage);
  return sum ? [addition(keys.stageSum(sum.half, sum.stage, sum.allianceId), sum)] : [];
};

/** Names are set and counts added; what does not change is not written. */
const addition = (at: Key, sum: Readonly<Record<string, string | number | undefined>>): Write => {
  const set: Record<string, string> = {};
  const add: Record<string, number> = {};
  for (const [name, value] of Object.entries(sum)) {
    if (typeof value === "string") set[name] = value;
    else if (value !== undefined && value !== 0) add[name] = value;
  }
  return { at, set, add };
};
