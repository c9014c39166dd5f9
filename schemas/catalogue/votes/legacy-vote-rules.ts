import type { VoteRule } from "../../votes/vote-rule.ts";
import type { AwardRule } from "./vote-rules.ts";

type Period = Pick<VoteRule, "from" | "until" | "decree" | "source" | "womenFirst">;

const periods: readonly Period[] = [
  {
    from: "2017-10-01",
    until: "2023-12-31",
    decree: "NĐ 91/2017/NĐ-CP",
    source: "NĐ 91/2017/NĐ-CP",
  },
  {
    from: "2024-01-01",
    until: "2025-06-30",
    decree: "NĐ 98/2023/NĐ-CP",
    source: "NĐ 98/2023/NĐ-CP, 30(7)",
  },
  {
    from: "2025-07-01",
    decree: "NĐ 152/2025/NĐ-CP",
    source: "NĐ 152/2025/NĐ-CP",
    womenFirst: {
      percent: 70,
      citation: "Điều 4 Nghị định số 152/2025/NĐ-CP",
    },
  },
];

const shares = [
  { award: "FLAG_VCA", passing: { percent: 80 } },
  { award: "FIGHTER_SECTOR", passing: { percent: 90 } },
  { award: "FIGHTER_BASE", passing: { percent: 80 } },
  { award: "other", passing: "majority" },
] as const;

/**
 * The vote rules of sessions in data formats 1 and 2, which store no rule of their own. Clusters and the council share
 * them. Those sessions are completed and recounted with these numbers, so they must never change.
 */
export const legacyVoteRules: readonly AwardRule[] = periods.flatMap((period) =>
  shares.map((share) => ({
    ...period,
    ...share,
    quorum: { parts: 2, of: 3 },
    returning: { parts: 1, of: 3 },
    basis: "without-recused",
    absent: "counted",
    minBallots: 0,
    rounds: 2,
    ties: "by-score",
    unconfirmed: "the session was opened under one rule for clusters and the council",
  })),
);
