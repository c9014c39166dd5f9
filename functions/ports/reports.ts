import type { AwardSum, SessionRankComparisons, GrantSum, NominationSum, StageSum } from "#schemas/report-sums.ts";

/** Reads the pre-aggregated totals for reports. Totals are updated on each write, so a report reads only a few rows. */
export type ReportSumStore = {
  /** Lists a season's totals, for one award or for all. */
  readonly listNominationSums: (seasonId: string, award?: string) => Promise<NominationSum[]>;
  readonly listAwardSums: (firstYear: number, lastYear: number) => Promise<AwardSum[]>;
  /** Lists the vote and score comparisons of sessions that closed by the end of `year`, latest first, up to a limit. */
  readonly listComparedSessions: (year: number, limit: number) => Promise<SessionRankComparisons[]>;
  /** Lists the totals of granted awards for a half year (`2021-H1`) or a year (`2021`). */
  readonly listGrantSums: (period: string) => Promise<GrantSum[]>;
  readonly listStageSums: (period: string) => Promise<StageSum[]>;
};
