import type { LocalDate } from "../../primitives.ts";

/** A benchmark share from an official source, met by strictly more than `percent`. */
export type BenchmarkShare = {
  readonly percent: number;
  readonly from: LocalDate;
  readonly source: string;
  /** The quotation from the source. */
  readonly quoted: string;
};

/** Parameters of the fairness report. They are product defaults that an administrator may change here. */
export const fairnessRules = {
  /** The maximum and default number of years in one report. */
  maxPeriodYears: 10,
  defaultPeriodYears: 5,
  /** The earliest year that can be selected. */
  firstYear: 2015,
  /** An award counts as rested if the province did not receive it in this many preceding years. */
  restYears: 3,
  /** A nominee counts as first-time if no award is on record in this many preceding years. */
  firstTimeYears: 10,
  /** The minimum number of years with awards before the report comments on rotation. */
  minRotationYears: 3,
  /** The maximum number of announced sessions read for one report, latest first. */
  maxSessions: 60,
  /** The maximum number of rows shown per session. The spreadsheet has all of them. */
  maxRows: 10,
} as const;

/**
 * The benchmark share of awards that go to cooperatives, from the Alliance's report of 18/6/2021 on the first half of
 * 2021, section II.2. It is a reported result, not a legal requirement.
 */
export const cooperativeShare: BenchmarkShare = {
  percent: 70,
  from: "2021-06-18",
  source: "Báo cáo công tác thi đua, khen thưởng 6 tháng đầu năm 2021, mục II.2",
  quoted:
    "quan tâm khen thưởng đến viên chức, người lao động các đơn vị và thành viên, người lao động hợp tác xã (chiếm trên 70% là khen thưởng cho các hợp tác xã)",
};
