import type { NominationSum } from "#schemas/report-sums.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import { type AllianceLineage } from "./provinces.rules.ts";

/** A province's average self-assessed and appraised scores, to one decimal place. */
export type SelfScoreComparison = {
  readonly line: AllianceLineage;
  readonly scored: number;
  readonly own: number;
  readonly appraised: number;
  /** Self-assessed minus appraised; positive if the units rated themselves higher. */
  readonly over: number;
};

type ScoreTotals = Pick<NominationSum, "appraisedPoints" | "ownPoints" | "scored"> & {
  readonly member: string | undefined;
};

/** Compares self-assessed with appraised scores for each province that has both, sorted by largest overrating first. */
export const compareSelfScores = (
  lines: readonly AllianceLineage[],
  sums: readonly ScoreTotals[],
): readonly SelfScoreComparison[] =>
  lines
    .flatMap((line): SelfScoreComparison[] => {
      const provinceSums = sums.filter(({ member }) => member === line.id);
      const sumOf = (name: "appraisedPoints" | "ownPoints" | "scored") =>
        provinceSums.reduce((total, sum) => total + sum[name], 0);
      const scored = sumOf("scored");
      const average = (points: number) => Math.round((10 * points) / scored) / 10;
      const [own, appraised] = [sumOf("ownPoints"), sumOf("appraisedPoints")];
      return scored === 0
        ? []
        : [
            {
              line,
              scored,
              own: average(own),
              appraised: average(appraised),
              over: average(own - appraised),
            },
          ];
    })
    .toSorted((a, b) => b.over - a.over || compareNames(a.line.province, b.line.province));
