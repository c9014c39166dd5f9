import { expect, it } from "vitest";
import { formatReport } from "#test/bench/table.ts";

it("says that every target is met only if every subject was measured", () => {
  expect(formatReport([], [])).toContain("Every target is met.");
  expect(formatReport([], ["burst"])).toBe(
    "Could not be measured, which fails the run: burst.\n\n--json prints all 0 figures.",
  );
});
