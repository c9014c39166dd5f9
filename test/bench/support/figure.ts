/** One benchmark measurement and its optional target. */
export type Figure = {
  readonly subject: string;
  readonly figure: string;
  readonly value: number;
  readonly unit: "s" | "ms" | "MB" | "KB" | "×" | "per second" | "count";
  /** The target: the highest acceptable value. */
  readonly aim?: number;
  /** Printed even if it meets its target. `--json` has every figure. */
  readonly isHeadline?: boolean;
};

/** Returns whether a figure meets its target, or undefined if it has none. */
export const isWithinTarget = ({ value, aim }: Figure): boolean | undefined =>
  aim === undefined ? undefined : value <= aim;

/** Counts do not depend on the machine or its load, so only they fail the bench. */
export function isMissedCount(figure: Figure): boolean {
  return figure.unit === "count" && isWithinTarget(figure) === false;
}

/** Sums up a long series in one headline: the highest of its figures with this name. */
export function highestOf(figures: readonly Figure[], name: string, subject: string): Figure {
  const [highest] = figures
    .filter(({ figure, aim }) => figure === name && aim !== undefined)
    .sort((one, other) => other.value - one.value);
  if (!highest) throw new Error(`no figure is named "${name}"`);
  const figure = `${name}, at most (${highest.subject})`;
  return { subject, figure, value: highest.value, unit: highest.unit, isHeadline: true };
}
