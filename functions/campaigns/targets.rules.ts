import { fieldForUnit, parseNumber, isMisleading } from "#functions/platform/pure/number-input.ts";
import { roundPercent } from "#functions/platform/pure/percent.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import type { PledgeTarget } from "#schemas/registry/pledge.ts";

/** A pledged target with the result that the unit reported, if any. */
type TargetWithResult = PledgeTarget & {
  /** The unit's free-text report. */
  readonly reached?: string;
  /** Percentage of the target achieved, if the report starts with a figure. */
  readonly percent?: number;
};

/**
 * Pairs each pledged target with the unit's self-reported result for the scoring criterion of the same name and unit of
 * measure.
 */
export const matchTargetsToResults = (
  targets: readonly PledgeTarget[],
  lines: readonly Pick<ScoreLine, "criterion" | "self">[],
): readonly TargetWithResult[] =>
  targets.map((target) => {
    const line = lines.find(({ criterion }) => criterion.name === target.name && criterion.unit === target.unit);
    const reached = line?.self.reached ?? "";
    if (reached === "") return target;
    const figure = parseLeadingFigure(reached, target.unit);
    return figure !== undefined && target.figure > 0
      ? { ...target, reached, percent: roundPercent(figure, target.figure) }
      : { ...target, reached };
  });

/** Maximum number of words in a figure such as `1 tỷ 200 triệu đồng`. */
const maxFigureMessages = 6;

/** Parses the figure at the start of a text, in the target's unit. Returns undefined if it is missing or misleading. */
function parseLeadingFigure(text: string, unit: string): number | undefined {
  const tokens = text.split(/\s+/u, maxFigureMessages + 1);
  for (let count = Math.min(tokens.length, maxFigureMessages); count > 0; count -= 1) {
    const start = tokens.slice(0, count).join(" ");
    const parsed = parseNumber(start.replace(/[,;.]$/u, ""), fieldForUnit(unit));
    if (isMisleading(parsed)) return undefined;
    if (parsed.kind === "number") return /^\d/u.test(tokens[count] ?? "") ? undefined : parsed.value;
  }
  return undefined;
}
