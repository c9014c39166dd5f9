import { vi } from "vitest";

/**
 * Counts how often `run` normalises a text. Cleaning or comparing a user's text always does, so the
 * count measures a reader's work without a clock.
 */
export const countNormalisations = (run: () => unknown): number => {
  const spy = vi.spyOn(String.prototype, "normalize");
  try {
    run();
    return spy.mock.calls.length;
  } finally {
    spy.mockRestore();
  }
};
