/**
 * Returns a share in percent for display, rounded half up. Comparisons use the counts. A share just below the whole is
 * rounded down, so that a missed target does not seem met.
 */
export function roundPercent(count: number, of: number, decimals = 0): number {
  const scale = 10 ** decimals;
  const rounded = Math.round((count * 100 * scale) / of);
  return (count < of ? Math.min(rounded, 100 * scale - 1) : rounded) / scale;
}
