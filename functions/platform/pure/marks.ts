export type MarkKind = "awarded" | "not-awarded" | "open" | "late";

/** How many dossiers there are of each kind, in the order in which they are drawn. */
export type MarkRuns = readonly (readonly [kind: MarkKind, count: number])[];

const maxMarks = 1000;

/** Returns how many dossiers a mark stands for: a power of ten. */
export const findMarkUnit = (total: number): number => (total <= maxMarks ? 1 : 10 * findMarkUnit(total / 10));

/** Rounds up, so that a single late dossier keeps its mark. */
export const scaleRuns = (runs: MarkRuns, unit: number): MarkRuns =>
  runs.flatMap(([kind, count]) => (count > 0 ? [[kind, Math.ceil(count / unit)] as const] : []));

export const countMarks = (runs: MarkRuns): number => runs.reduce((total, [, count]) => total + count, 0);

/** Lists the top left corner of each mark of a run, as `x,y`. A pile's rows go upwards from zero. */
export const placeMarks = (start: number, count: number, columns: number, isPile: boolean): string[] =>
  Array.from({ length: count }, (_, index) => {
    const row = Math.floor((start + index) / columns);
    return `${(start + index) % columns},${isPile ? -row - 1 : row}`;
  });
