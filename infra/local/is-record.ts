/** Narrows a value to a non-null object. Arrays also pass. */
export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;
