import type { Target } from "../../schemas/pledge.ts";
import type { ScoreLine } from "../../schemas/scores.ts";
import { fieldForUnit, parseNumber } from "../platform/pure/typed-numbers.ts";

/** A target with what was reached of it, as far as the unit has said. */
type ReachedTarget = Target & {
  /** In the unit's own words. */
  readonly reached?: string;
  /** Of a hundred, where those words begin with a figure. */
  readonly percent?: number;
};

/** Targets beside what the unit says to have reached of the criterion that has their name. */
export const reachedTargets = (
  targets: readonly Target[],
  lines: readonly Pick<ScoreLine, "criterion" | "self">[],
): readonly ReachedTarget[] =>
  targets.map((target) => {
    const line = lines.find(
      ({ criterion }) => criterion.name === target.name && criterion.unit === target.unit,
    );
    const reached = line?.self.reached ?? "";
    if (reached === "") return target;
    const figure = leadingFigure(reached, target.unit);
    return figure !== undefined && target.figure > 0
      ? { ...target, reached, percent: Math.round((figure / target.figure) * 100) }
      : { ...target, reached };
  });

/** The most words that a figure takes: `1 tỷ 200 triệu đồng`. */
const maxFigureWords = 6;

/** The figure that a text begins with, in the target's unit; undefined if it is unclear. */
const leadingFigure = (text: string, unit: string): number | undefined => {
  const words = text.split(/\s+/u, maxFigureWords + 1);
  for (let count = Math.min(words.length, maxFigureWords); count > 0; count -= 1) {
    const start = words.slice(0, count).join(" ");
    const read = parseNumber(start.replace(/[,;.]$/u, ""), fieldForUnit(unit));
    if (read.kind === "ambiguous") return undefined;
    if (read.kind === "number") return /^\d/u.test(words[count] ?? "") ? undefined : read.value;
  }
  return undefined;
};
