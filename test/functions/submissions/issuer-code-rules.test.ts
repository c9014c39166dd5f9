import { expect, it } from "vitest";
import {
  citesProvincialDecision,
  findLatestIssuerCode,
  isProvincialDecisionCode,
  issuerCodeIfDifferent,
} from "#schemas/submissions/issuer-code.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

it.each([
  ["QĐ-LM", true],
  ["QĐ-LMHTX-BG", true],
  [`QĐ-LM${"A".repeat(14)}`, true],
  [`QĐ-LM${"A".repeat(15)}`, false],
  ["QĐ-LMHTXVN", false],
  ["QĐ-LMHTX.VN", false],
  ["QĐ-UBND", false],
  ["TB-LM", false],
])("tells whether %s is the code of a province's decision", (code, isProvincial) => {
  expect(isProvincialDecisionCode(code)).toBe(isProvincial);
});

it.each([
  ["03/QĐ-LM", true],
  ["Số 3/qd-lmhtx ngày 05/01/2027", true],
  ["03/QĐ-LMHTXVN", false],
  ["03/QĐ-LMHTX VN", false],
  ["03/2026", false],
  ["LMHTX tỉnh Kon Tum", false],
])("tells whether %j cites a province's decision", (text, isProvincial) => {
  expect(citesProvincialDecision(text)).toBe(isProvincial);
});

it("stores no code that a paper bears anyway", () => {
  expect(issuerCodeIfDifferent("LMHTX", {})).toEqual({});
  expect(issuerCodeIfDifferent("LMHTX", { issuerCode: "LM" })).toEqual({ issuerCode: "LMHTX" });
});

const allianceId = "lm-kon-tum";
const onDay = (day: number) => `2022-10-${day}T03:00:00.000Z`;
const aPaper = (day: number, issuerCode: string, fields: object = {}) =>
  ({ allianceId, number: day, issuerCode, issue: { at: onDay(day) }, ...fields }) as ProvinceSubmission;

it("follows the paper that was filed last, in whichever order they were drawn", () => {
  const papers = [aPaper(10, "LMA"), aPaper(12, "LMC"), aPaper(11, "LMB")];
  expect(findLatestIssuerCode(papers, allianceId)).toBe("LMC");
});

it("follows a corrected code from its confirmation on", () => {
  const papers = [aPaper(10, "LMA", { renumbered: { number: 10, issuerCode: "LMB", confirmed: { at: onDay(12) } } })];
  expect([11, 12].map((day) => findLatestIssuerCode(papers, allianceId, onDay(day)))).toEqual(["LMA", "LMB"]);
});
