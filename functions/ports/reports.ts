import type {
  AwardSum,
  ComparedSession,
  GrantSum,
  NominationSum,
  StageSum,
} from "../../schemas/report-sums.ts";

/** What reports count, added up when it was written: few rows, however much they are the sum of. */
export type ReportSums = {
  readonly nominations: () => Promise<NominationSum[]>;
  readonly awards: () => Promise<AwardSum[]>;
  /** So many of the sessions that closed by the end of a year and have something to compare, the latest first. */
  readonly compared: (year: number, most: number) => Promise<ComparedSession[]>;
  /** Those of half a year, `2021-H1`, or of a whole one, `2021`. */
  readonly granted: (period: string) => Promise<GrantSum[]>;
  readonly dealtWith: (period: string) => Promise<StageSum[]>;
};
