/** One benchmark measurement and its optional target. */
export type Figure = {
  readonly subject: string;
  readonly figure: string;
  readonly value: number;
  readonly unit: "s" | "ms" | "MB" | "KB" | "×" | "per second" | "count";
  /** The target: the highest acceptable value. */
  readonly aim?: number;
};

/** Returns whether a figure meets its target, or undefined if it has none. */
export const isWithinTarget = ({ value, aim }: Figure): boolean | undefined =>
  aim === undefined ? undefined : value <= aim;
