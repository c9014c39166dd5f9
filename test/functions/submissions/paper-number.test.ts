import { expect, it } from "vitest";
import { listSubmissionCitations } from "#functions/nominations/dispatch/citations.rules.ts";
import { paperFields } from "#functions/submissions/answers/answer-form.rules.ts";
import { paperNumberField } from "#functions/submissions/paper-number.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";

function readNumber(number: string, kind = /QĐ/u.test(number) ? ("decision" as const) : undefined) {
  const input = new URLSearchParams({ number, date: "10/10/2026" });
  return paperNumberField({ label: "Số", error: "Sai" }, { kind }).read(input, "number", "vi");
}

it.each([
  ["47", 47],
  ["047", 47],
  ["1.200", 1200],
  ["47/TTr-LMHTX", 47],
  ["Số: 47/QĐ-LMHTX", 47],
  ["47/2026/QĐ-LMHTX", 47],
  ["Tờ trình số 47/TTr - LMHTX ngày 10/10/2026", 47],
  ["47a", "47a"],
  ["07A", "7a"],
  ["47k", "47k"],
  ["47 B/TTr-LMHTX", "47b"],
  ["số 47a /QĐ-LMHTX", "47a"],
])("reads %j as %j", (typed, number) => {
  expect(readNumber(typed)).toMatchObject({ value: { number } });
});

it.each([
  ["03", undefined],
  ["03/QĐ", undefined],
  ["03/qđ-lm", "LM"],
  ["03 / QD-LM", "LM"],
  ["3/QĐ–LM", "LM"],
  ["3/QÐLM.", "LM"],
  ["Số 03/2026/QĐ - LM ngày 10/10/2026", "LM"],
  ["03/QĐ-LM HTX", "LMHTX"],
  ["03/QĐ-L.M.H.T.X", "LMHTX"],
  ["03/qđ-lmhtxđn", "LMHTXĐN"],
  ["03/QĐ-LMHTX-BG", "LMHTX-BG"],
])("reads in %j the code %j", (typed, issuerCode) => {
  expect(readNumber(typed, "decision")).toMatchObject({ value: { number: 3, issuerCode } });
});

it("refuses the national code for a province, and any other for the national Alliance", () => {
  expect(readNumber("03/QĐ-LMHTXVN")).toEqual({ error: expect.stringContaining("Liên minh HTX Việt Nam") });

  const { read } = paperNumberField({ label: "Số", error: "Sai" }, { allianceId: nationalAllianceId });
  const readNational = (number: string) => read(new URLSearchParams({ number }), "number", "vi");
  expect(readNational("3/TTr-LMHTXVN")).toMatchObject({ understood: "03/TTr-LMHTXVN" });
  expect(readNational("3/TTr-LM")).toEqual({ error: "Sai" });
});

it.each([
  "0",
  "0a",
  "-4",
  "a",
  "47đ",
  "47ab",
  "47 bis",
  "47a8",
  "4,5",
  "2 nghìn",
  "47/QĐ-UBND",
  "47/QĐ-LM tinh",
  "47/BC-LM",
  "100000",
  "100000a",
  "05/01/2027",
  "/TTr-LMHTX",
])("reads no number in %j", (typed) => {
  expect(readNumber(typed)).toEqual({ error: "Sai" });
});

it("refuses a year in the number that contradicts the date", () => {
  expect(readNumber("47/2025/QĐ-LMHTX")).toEqual({ error: expect.stringContaining("Số ghi năm 2025") });
});

it("cites one day's submissions in the order of the register", () => {
  const numbers = ["09", "47", "47a", "48", "100"].map((number) => `${number}/TTr-LMHTX`);
  const nominations = numbers.toReversed().map((number) => ({
    provinceSubmission: { id: number, number, date: "2022-10-10", issuer: "Liên minh" },
  }));
  expect(listSubmissionCitations(nominations).map(({ number }) => number)).toEqual(numbers);
});

it.each([
  ["32/QĐ-UBND", true],
  ["Số 32a / qd-ubnd", true],
  ["32/2022/QĐ-UBND", true],
  ["1.032-QĐ/TU", true],
  ["32", false],
  ["32a", false],
  ["32/2022", false],
  ["QĐ số 32", false],
  ["32 ngày 5/1/2023", false],
])("an answer's number %s has its code: %s", (number, isTaken) => {
  const { number: numberField } = paperFields("vi", { date: "2023-01-02" } as never, "2023-01-05");
  expect("value" in numberField.read(new URLSearchParams({ number }), "number", "vi")).toBe(isTaken);
});
