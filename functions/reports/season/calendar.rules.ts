import type { LocalDate } from "#schemas/primitives.ts";
import type { SeasonTally } from "./season.rules.ts";

/** The percentage of a phone's axis that a date takes. */
const labelWidth = 18;

export type Axis = (day: LocalDate) => number;

/** Places the days of the seasons on one axis, in per cent, with room for a dot and a label at its ends. */
export function createAxis(seasons: readonly SeasonTally[], today: LocalDate): Axis {
  const days = seasons.flatMap(({ opens, closes, due = today }) => [opens, closes, due]);
  const times = [today, ...days].map((day) => Date.parse(day));
  const first = Math.min(...times);
  const length = Math.max(...times) - first || 1;
  return (day) => 3 + Math.round(((Date.parse(day) - first) / length) * (92 - labelWidth));
}

type Milestone = { readonly kind: "closes" | "due"; readonly day: LocalDate; readonly x: number };

/**
 * The intake's label stands left of its end, if the axis has room, and the deadline's right of its dot. A deadline
 * within the intake is left out, because it would read as the last day.
 */
export function placeMilestones({ closes, due }: SeasonTally, axis: Axis): { all: Milestone[]; labelled: Milestone[] } {
  const all: Milestone[] = [
    ...(due !== undefined && due > closes ? [{ kind: "due", day: due, x: axis(due) } as const] : []),
    { kind: "closes", day: closes, x: axis(closes) },
  ];
  return { all, labelled: all.filter(({ kind, x }) => kind === "due" || x - labelWidth > -3) };
}
