import { expect, it } from "vitest";
import { endOfIntake } from "#schemas/rules/intake.rules.ts";

it("ends a national season's intake on its last day", () => {
  expect(endOfIntake({ closes: "2022-10-14" })).toBe("2022-10-14");
});

it.each([
  ["2022-10-14", "2022-10-28"],
  ["2022-10-15", "2022-10-28"],
  ["2022-12-31", "2023-01-16"],
])("ends the intake of a province's season that closes on %s ten working days later", (closes, lastDay) => {
  expect(endOfIntake({ allianceId: "lm-lam-dong", closes })).toBe(lastDay);
});
