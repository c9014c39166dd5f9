import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  fieldForUnit,
  formatFigureForInput,
  parseNumber,
  parseStoredFigure,
} from "#functions/platform/pure/number-input.ts";

describe("a stored amount in millions", () => {
  it.each([
    ["3.200", 3200],
    ["3200", 3200],
    ["3,2 tỷ", 3200],
    ["2.056,598 tỷ đồng", 2_056_598],
    ["445.513 triệu đồng", 445_513],
    ["840,988", 840.988],
    ["7.5 tr", 7.5],
    ["60.300đ", 0.0603],
    ["-120", -120],
    ["khá", undefined],
    ["3 con", undefined],
    ["1.2.3", undefined],
    ["", undefined],
  ])("is parsed from “%s”", (formInput, value) => {
    const parsed = parseStoredFigure(formInput, { money: true });
    if (value === undefined) expect(parsed).toBeUndefined();
    else expect(parsed).toBeCloseTo(value, 6);
  });
});

describe("a stored count of people", () => {
  it.each([
    ["1.391 thành viên", 1391],
    ["1,391", 1391],
    ["35", 35],
    ["3,5", undefined],
    ["-3", undefined],
  ])("is parsed from “%s”", (formInput, value) => {
    expect(parseStoredFigure(formInput, { money: false })).toBe(value);
  });
});

describe("a number field", () => {
  const millions = fieldForUnit("triệu đồng/tháng");
  const hectares = fieldForUnit("ha");
  const seeded = { seed: 26, numRuns: 500 };

  it.each([
    ["12 tỷ", 12_000],
    ["12 Ty", 12_000],
    ["1,1 tỷ", 1_100],
    ["1 tỷ 200 triệu", 1_200],
    ["2 nghìn tỷ", 2_000_000],
    ["3 trăm triệu", 300],
    ["3 tỷ đồng (ước tính)", 3_000],
    ["500k", 0.5],
    ["5 tỷ năm nay", 5_000],
    ["2 tỷ một tháng", 2_000],
    ["7,5 triệu đồng/người/tháng", 7.5],
    ["7,5 trđ", 7.5],
    ["1.200.000.000 đ", 1_200],
    ["1,200,000,000 VND", 1_200],
    ["1.500", 1_500],
    ["1\u00a0500", 1_500],
    ["1,500.25", 1_500.25],
    ["0.500", 0.5],
    ["0,125", 0.125],
    ["−120", -120],
  ])("parses “%s” as %d million", (formInput, value) => {
    expect(parseNumber(formInput, millions)).toEqual({ kind: "number", value });
  });

  it.each([
    "2021\t120\t35",
    "120\t350",
    "120\n350",
    "12 35",
    "1 tỷ 2",
    "1 tỷ rưỡi",
    "2 tỷ hai",
    "3 triệu tư",
    "12 tỷ (lỗ)",
    "120  350",
    "5 triệu USD",
    "1e3",
    "1,2,3",
  ])("rejects %j", (formInput) => {
    expect(parseNumber(formInput, millions)).toEqual({ kind: "invalid" });
  });

  it.each([
    ["1,500", [1_500, 1.5]],
    ["10,000", [10_000, 10]],
    ["1,500 tỷ", [1_500_000, 1_500]],
    ["7.500.000", [7_500_000, 7.5]],
    ["1.200.000.000", [1_200_000_000, 1_200]],
  ])("reports “%s” as ambiguous and offers a clear spelling of each meaning", (formInput, values) => {
    const parsed = parseNumber(formInput, millions);
    const spellings = parsed.kind === "ambiguous" ? parsed.spellings : [];
    expect(spellings.map((text) => parseNumber(text, millions))).toEqual(
      values.map((value) => ({ kind: "number", value })),
    );
  });

  it.each(["2 vạn", "3 chục người", "45%", "2 nghìn hai"])("rejects the count %j", (formInput) => {
    expect(parseNumber(formInput, { kind: "count" })).toEqual({ kind: "invalid" });
  });

  it("converts to the field's unit and rejects other units", () => {
    expect(parseNumber("500 triệu", fieldForUnit("tỷ đồng"))).toMatchObject({ value: 0.5 });
    expect(parseNumber("2,000", { kind: "count" })).toMatchObject({ value: 2_000 });
    expect(parseNumber("2 nghìn người", { kind: "count" })).toMatchObject({ value: 2_000 });
    expect(parseNumber("12,5 ha", hectares)).toMatchObject({ value: 12.5 });
    expect(parseNumber("12 sào", hectares)).toEqual({ kind: "invalid" });
  });

  it("round-trips every figure that it prefills", async () => {
    const figures = fc.tuple(fc.nat(), fc.nat(6)).map(([digits, places]) => Number(`${digits}e-${places}`));
    await fc.assert(
      fc.property(figures, fc.constantFrom(millions, hectares), (value, field) => {
        expect(parseNumber(formatFigureForInput(value, field), field)).toEqual({
          kind: "number",
          value,
        });
      }),
      seeded,
    );
  });

  it("never misreads a whole number in Vietnamese, English or French notation", async () => {
    const integers = fc.oneof(fc.nat(999_999), fc.nat());
    await fc.assert(
      fc.property(integers, fc.constantFrom("vi", "en", "fr"), (value, locale) => {
        const parsed = parseNumber(value.toLocaleString(locale), millions);
        const meanings =
          parsed.kind === "ambiguous" ? parsed.spellings.map((text) => parseNumber(text, millions)) : [parsed];
        expect(meanings).toContainEqual({ kind: "number", value });
      }),
      seeded,
    );
  });
});

describe("a unit of time", () => {
  it.each(["15", "15 ngày", "15 Ngày làm việc", "15ngay", "15 (ngày)", "15 working days", "15 ngày theo quy chế"])(
    "leaves “%s” a number of working days",
    (typed) => {
      expect(parseNumber(typed, { kind: "days" })).toEqual({ kind: "number", value: 15 });
    },
  );

  it.each([
    "2 tuần",
    "2 TUAN",
    "2w",
    "1 tháng",
    "1 quý",
    "1 năm",
    "24h",
    "8 giờ làm việc",
    "2 buổi",
    "2 working weeks",
    "5 ngày/tuần",
    "10 ngày theo lịch",
    "10 calendar days",
  ])("refuses “%s” as working days", (typed) => {
    expect(parseNumber(typed, { kind: "days" })).toEqual({ kind: "other-time-unit", expected: "working-days" });
  });

  it.each(["60 triệu/năm", "60 triệu đồng/người/năm", "60 triệu một năm", "300 nghìn mỗi ngày"])(
    "refuses “%s” as a monthly amount",
    (typed) => {
      expect(parseNumber(typed, fieldForUnit("Triệu đồng/tháng"))).toEqual({
        kind: "other-time-unit",
        expected: "month",
      });
    },
  );

  it("does not change a figure that was signed", () => {
    expect(parseStoredFigure("60 triệu/năm", { money: true, period: "month" })).toBe(60);
  });
});
