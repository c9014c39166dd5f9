import { expect, it } from "vitest";
import { blocTieForm } from "#functions/votes/tie/bloc-tie.rules.ts";
import { aResult } from "#test/support/a-result.ts";

it.each([
  [1, 0, "Chọn đúng 1 Cờ thi đua trong số"],
  [0, 1, "Chọn đúng 1 Bằng khen trong số"],
  [1, 1, "Chọn đúng 1 Cờ thi đua và 1 Bằng khen trong số"],
])("asks the reviewer only for the places that are left: %i flags and %i certificates", (flags, merits, hint) => {
  const nominees = [1, 2, 3].map((number) => aResult(number, "tied"));
  expect(JSON.stringify(blocTieForm("vi", [{ flags, merits, nominees }]).blank())).toContain(hint);
});
