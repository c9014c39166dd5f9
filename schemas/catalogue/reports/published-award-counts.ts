import type { AwardCode } from "../awards.ts";

/** The number of each award granted in a period, as published in an official report. Contains no names. */
export type PublishedAwardCounts = {
  readonly year: number;
  readonly source: string;
  readonly granted: readonly {
    readonly award: AwardCode;
    readonly collectives: number;
    readonly individuals: number;
  }[];
  /** The totals of the rows, recorded separately so that a mistyped row is detected. */
  readonly totals: { readonly collectives: number; readonly individuals: number };
};

/** Published award counts for the first half of 2021, from the report of 18/6/2021, section II.2. */
export const publishedAwardCounts: readonly PublishedAwardCounts[] = [
  {
    year: 2021,
    source: "Báo cáo công tác thi đua, khen thưởng 6 tháng đầu năm 2021, mục II.2",
    granted: [
      { award: "WORKER_ADV", collectives: 0, individuals: 89 },
      { award: "FIGHTER_BASE", collectives: 0, individuals: 14 },
      { award: "FIGHTER_SECTOR", collectives: 0, individuals: 4 },
      { award: "TEAM_EXCELLENT", collectives: 10, individuals: 0 },
      { award: "TEAM_ADV", collectives: 13, individuals: 0 },
      { award: "FLAG_VCA", collectives: 30, individuals: 0 },
      { award: "MERIT_BCH", collectives: 62, individuals: 88 },
      { award: "MERIT_CHAIR", collectives: 19, individuals: 45 },
      { award: "MEDAL_COOP", collectives: 0, individuals: 419 },
    ],
    totals: { collectives: 134, individuals: 659 },
  },
];
