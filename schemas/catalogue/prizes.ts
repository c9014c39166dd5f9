import type { AwardCode, NomineeKind } from "./awards.ts";

/** A value's period of validity. An `unconfirmed` value is known only from a summary and is never printed. */
type Dated = { readonly from: string; readonly until?: string; readonly unconfirmed?: true };

/** The base salary (`mức lương cơ sở`) in đồng. */
export const baseSalaries: readonly (Dated & { readonly dong: number })[] = [
  { from: "2019-07-01", until: "2023-06-30", dong: 1_490_000, unconfirmed: true },
  { from: "2023-07-01", until: "2024-06-30", dong: 1_800_000, unconfirmed: true },
  // Nghị định 73/2024/NĐ-CP
  { from: "2024-07-01", until: "2026-06-30", dong: 2_340_000 },
  // Nghị định 161/2026/NĐ-CP
  { from: "2026-07-01", dong: 2_530_000 },
];

type PrizeMultiple = Dated & {
  readonly awards: readonly AwardCode[];
  /** The multiple of the base salary, in tenths, so that the arithmetic is exact. */
  readonly tenths: Readonly<Partial<Record<NomineeKind, number>>>;
};

/**
 * Prize money as multiples of the base salary. The medal has no row, because the decrees set only a ceiling for it.
 * Nghị định 368/2026/NĐ-CP has not been checked for changes to these multiples.
 */
export const prizeMultiples: readonly PrizeMultiple[] = [
  // Nghị định 98/2023/NĐ-CP, Điều 54; unchanged in Nghị định 152/2025/NĐ-CP, Điều 50
  { from: "2024-01-01", awards: ["FLAG_VCA"], tenths: { collective: 80 } },
  { from: "2024-01-01", awards: ["FIGHTER_SECTOR"], tenths: { individual: 30 } },
  { from: "2024-01-01", awards: ["FIGHTER_BASE"], tenths: { individual: 10 } },
  { from: "2024-01-01", awards: ["WORKER_ADV"], tenths: { individual: 3 } },
  { from: "2024-01-01", awards: ["TEAM_EXCELLENT"], tenths: { collective: 15 } },
  { from: "2024-01-01", awards: ["TEAM_ADV"], tenths: { collective: 8 } },
  // Nghị định 91/2017/NĐ-CP
  {
    from: "2017-10-01",
    until: "2023-12-31",
    awards: ["MERIT_BCH", "MERIT_CHAIR"],
    tenths: { collective: 20, individual: 10 },
    unconfirmed: true,
  },
  // Nghị định 152/2025/NĐ-CP, Điều 54
  {
    from: "2025-07-01",
    awards: ["MERIT_BCH", "MERIT_CHAIR"],
    tenths: { collective: 30, individual: 15 },
  },
];

/** A prize is rounded up to this many đồng (Nghị định 152/2025/NĐ-CP, Điều 49). */
export const prizeRoundingDong = 10_000;
