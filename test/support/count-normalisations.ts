import { vi } from "vitest";

/** Cleaning or comparing a user's text always normalises it, so the calls measure a reader's work without a clock. */
export const spyOnNormalising = () => vi.spyOn(String.prototype, "normalize");

/** Counts how often `run` normalises a text. */
export const countNormalisations = (run: () => unknown): number => {
  using spy = spyOnNormalising();
  run();
  return spy.mock.calls.length;
};
