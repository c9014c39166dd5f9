// The expected values come from Nghị định 30/2020, Appendix I, by which a number under ten has a leading zero, and from
// "Public pages" in functions/audit/README.md.

import { describe, expect, it } from "vitest";
import {
  compareDecisionNumbers,
  compareLatestFirst,
  formatDecisionNumber,
  numberClaimKey,
  hasSameNumber,
  parseDecisionNumber,
  parseYear,
  readDecisionNumber,
  verifyPathForCitation,
} from "#schemas/rules/decisions/decision-number.rules.ts";

describe("the number of a decision", () => {
  it.each([
    [1, "01/QĐ-LMHTXVN"],
    [9, "09/QĐ-LMHTXVN"],
    [10, "10/QĐ-LMHTXVN"],
    [1178, "1178/QĐ-LMHTXVN"],
    ["5a", "05a/QĐ-LMHTXVN"],
    ["203a", "203a/QĐ-LMHTXVN"],
  ])("%s is cited as %s", (number, cited) => {
    expect(formatDecisionNumber(number)).toBe(cited);
    expect(parseDecisionNumber(cited)).toEqual({ number });
  });

  it.each([
    ["178", { number: 178 }],
    [" 05 ", { number: 5 }],
    ["Số: 05/QĐ-LMHTXVN", { number: 5 }],
    ["số 178/qd-lmhtxvn", { number: 178 }],
    ["178/QĐ – LMHTXVN, ngày 08/5/2019", { number: 178, year: 2019 }],
    ["178/QĐ-LMHTXVN ngày 08 / 5 / 2019", { number: 178, year: 2019 }],
    ["178/QĐ-LMHTXVN ngày 08 tháng 5 năm 2019.", { number: 178, year: 2019 }],
    ["Số 203A/2022", { number: "203a", year: 2022 }],
    ["203QĐ-LMHTXVN", { number: 203 }],
    ["01/2022", { number: 1, year: 2022 }],
    ["Số: 1/QĐ-LMHTXVN", { number: 1 }],
    ["01/2022/QĐ-LMHTXVN", { number: 1, year: 2022 }],
    ["01/2022/QĐ-…", { number: 1, year: 2022 }],
    ["01/QĐ-LMHTXVN/2022", { number: 1, year: 2022 }],
    ["Quyết định số 01/QĐ năm 2022", { number: 1, year: 2022 }],
    ["QD so 1 - 2022", { number: 1, year: 2022 }],
    ["01/QĐ-LMHTXVN ngày 20-10-2022", { number: 1, year: 2022 }],
    ["178/Q\u0110-LMHTXVN".normalize("NFD"), { number: 178 }],
  ])("parses «%s»", (formInput, expected) => {
    expect(parseDecisionNumber(formInput)).toStrictEqual(expected);
  });

  it.each(["", "0", "abc", "-5", "1e3", "203ab", "203đ", "0a", "424/QĐ-UBND", "1 2", "1234567", "5/6"])(
    "does not guess at «%s»",
    (formInput) => {
      expect(parseDecisionNumber(formInput)).toStrictEqual({});
    },
  );

  it.each([
    ["2022", 2022],
    [" 2019 ", 2019],
    ["22", undefined],
    ["20222", undefined],
    ["12022", undefined],
    ["3022", undefined],
    ["abcd", undefined],
  ])("reads the year «%s» as %s", (typed, year) => {
    expect(parseYear(typed)).toBe(year);
  });

  it("has a verification path without leading zeros", () => {
    expect(verifyPathForCitation("05/QĐ-LMHTXVN", "2022-10-10")).toBe("/verify/5/2022");
    expect(verifyPathForCitation("05a/QĐ-LMHTXVN", "2022-10-10")).toBe("/verify/5a/2022");
  });

  it.each([
    [203, "numbers/2022/000203.json"],
    ["203a", "numbers/2022/000203a.json"],
  ])("%s of 2022 is claimed as %s, which reads back", (number, key) => {
    expect(numberClaimKey(number, 2022)).toBe(key);
    expect(readDecisionNumber(key.slice("numbers/2022/".length, -".json".length))).toBe(number);
  });

  it.each([
    ["a paper without a number", {}, { number: 9, date: "2022-10-10" }],
    [
      "a later year, in which the numbers began again",
      { number: 1, date: "2023-01-03" },
      { number: 900, date: "2022-12-30" },
    ],
    ["a year's higher number, whatever its day", { number: 10, date: "2022-10-03" }, { number: 9, date: "2022-10-10" }],
  ])("a list begins with %s", (_case, first, second) => {
    expect(compareLatestFirst(first, second)).toBeLessThan(0);
    expect(compareLatestFirst(second, first)).toBeGreaterThan(0);
  });

  it("sorts a lettered number after its plain one", () => {
    expect([204, "203b", 1000, "203a", 203].sort(compareDecisionNumbers)).toEqual([203, "203a", "203b", 204, 1000]);
  });
});

describe("the comparison of two papers' numbers", () => {
  const paper = { number: "47/QĐ-UBND", date: "2022-12-20" };

  it.each([
    [{ number: "047/qd-ubnd của Ủy ban", date: "2022-12-21" }, true],
    [{ number: "47 của Ủy ban", date: "2022-12-20" }, true],
    [{ number: "Quyết định số 47" }, true],
    [{ number: "47/QĐ-UBND ngày 20/12/2022" }, true],
    [{ number: "47a/QĐ-UBND", date: "2022-12-20" }, false],
    [{ number: "47 A/QĐ-UBND", date: "2022-12-20" }, false],
    [{ number: "470/QĐ-UBND", date: "2022-12-20" }, false],
    [{ number: "47/QĐ-UBND", date: "2023-01-12" }, false],
    [{ number: "47/QĐ-UBND ngày 12 tháng 01 năm 2023" }, false],
  ])("finds %j the same: %s", (other, isSame) => {
    expect([hasSameNumber(paper, other), hasSameNumber(other, paper)]).toEqual([isSame, isSame]);
  });
});
