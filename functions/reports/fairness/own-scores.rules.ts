import type { NominationSum } from "../../../schemas/report-sums.ts";
import { type AllianceLine, alphabetically } from "./provinces.rules.ts";

/** How a province's units score themselves, beside what the appraisers gave them: averages with one decimal. */
export type OwnScores = {
  readonly line: AllianceLine;
  readonly scored: number;
  readonly own: number;
  readonly appraised: number;
  /** Above 0 where they gave themselves more. */
  readonly over: number;
};

type Summed = Pick<NominationSum, "appraisedPoints" | "ownPoints" | "scored"> & {
  readonly member: string | undefined;
};

/** Provinces that had a nomination scored by themselves and by an appraiser, those who overrate themselves most first. */
export const ownScores = (
  lines: readonly AllianceLine[],
  sums: readonly Summed[],
): readonly OwnScores[] =>
  lines
    .flatMap((line): OwnScores[] => {
      const mine = sums.filter(({ member }) => member === line.id);
      const all = (name: "appraisedPoints" | "ownPoints" | "scored") =>
        mine.reduce((total, sum) => total + sum[name], 0);
      const scored = all("scored");
      const average = (points: number) => Math.round((10 * points) / scored) / 10;
      const [own, appraised] = [all("ownPoints"), all("appraisedPoints")];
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
    .toSorted(
      (one, two) => two.over - one.over || alphabetically(one.line.province, two.line.province),
    );
