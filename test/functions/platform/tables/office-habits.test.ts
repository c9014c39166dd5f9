import { describe, expect, it, vi } from "vitest";
import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { readRowsByHeader } from "#functions/platform/pure/tables/rows-by-header.ts";
import { parseScaleSheet, scaleTable } from "#functions/registry/clusters/scale/scale-sheet.rules.ts";
import { cooperativesTable } from "#functions/registry/import/cooperatives-table.rules.ts";
import { readSheetRows } from "#functions/registry/import/read-sheet.rules.ts";
import { buildSheetContext } from "#functions/registry/import/sheet-lookups.rules.ts";
import { isRegistrationNumber } from "#functions/registry/organisations/duplicate-unit.rules.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import shipped from "#schemas/data/registry.json" with { type: "json" };
import { aSheet, uploadTable, writeSheets } from "./upload-table.ts";

const heads = ["Họ và tên", "Chức vụ, đơn vị công tác", "Tóm tắt thành tích"];
const ha = ["Lê Thị Hà", "Kế toán", "Sổ sạch"];
const tu = ["Võ Văn Tư", "Giám đốc", "Kho đủ"];
const xlsx = (rows: unknown[][]) => writeSheets({ A: aSheet(rows) });

const read = async (rows: unknown[][]) => {
  const table = await uploadTable(xlsx(rows), peopleTable);
  if (table.outcome === "cells") return table.cells.map(({ cell, problem }) => `${cell} ${problem}`);
  return table.outcome === "read" ? table.rows.map(({ text }) => peopleTable.needed.map(text)) : table;
};

describe("a list of people", () => {
  it.each([
    ["a total in every column", [["Tổng cộng", "2 người", 2]]],
    ["column labels", [["Cột 1", "Cột 2", "Cột 3"]]],
    ["the header in other words", [["HỌ TÊN", "CHỨC VỤ", "THÀNH TÍCH"]]],
    [
      "signers' titles",
      [
        ["Kế toán trưởng", "Trưởng ban kiểm soát", "Giám đốc"],
        ["Đỗ Năm", "Hồ Sáu", "Lý Bảy"],
      ],
    ],
    [
      "signatures",
      [
        ["(Đã ký)", "(Đã ký)", "(Đã ký)"],
        ["Đỗ Năm", "Hồ Sáu", "Lý Bảy"],
      ],
    ],
  ])("leaves out %s", async (_, rows) => {
    expect(await read([heads, ha, tu, ...rows])).toEqual([ha, tu]);
  });

  it("refuses a second table whose columns are in another order", async () => {
    const rows = [heads, ha, [heads[1], heads[0], heads[2]], [tu[1], tu[0], tu[2]]];
    expect(await read(rows)).toEqual(["B3 other-order", "A3 other-order"]);
  });

  it("refuses ditto marks", async () => {
    const rows = [heads, ha, [tu[0], "-nt-", "Như trên"], ["Đỗ Năm", '"', "Tốt"]];
    expect(await read(rows)).toEqual(["B3 ditto", "C3 ditto", "B4 ditto"]);
  });

  it("keeps the lines of a cell", async () => {
    expect(await read([heads, [ha[0], ha[1], "Một\r\nHai"]])).toEqual([[ha[0], ha[1], "Một\r\nHai"]]);
  });

  it("joins a name over three columns with one heading", async () => {
    const rows = [ha, tu].map(([name = "", ...rest]) => [...name.split(" "), ...rest]);
    expect(await read([[heads[0], "", "", ...heads.slice(1)], ...rows])).toEqual([ha, tu]);
  });

  it.each([
    ["Họ đệm", "Tên"],
    ["Họ và tên", ""],
  ])("joins a repeated given name under %s", async (first, last) => {
    const rows = [
      [first, last, ...heads.slice(1)],
      ["Lê Thị Thanh", "Thanh", ha[1], ha[2]],
    ];
    expect(await read(rows)).toEqual([["Lê Thị Thanh Thanh", ha[1], ha[2]]]);
  });

  it("does not join an unlabelled column of sexes", async () => {
    const rows = [ha, tu].map((row) => row.toSpliced(1, 0, "Nam"));
    expect(await read([heads.toSpliced(1, 0, ""), ...rows])).toEqual([ha, tu]);
  });

  it("compares a column for sorting with the full names", async () => {
    const yen = ["H’Yến Niê", "Lái xe", "An toàn"];
    const rows = [
      [...heads, "Tên"],
      [...ha, "HÀ"],
      [...tu, "Tư"],
    ];
    expect(await read([...rows, [...yen, "Yến"]])).toEqual([ha, tu, yen]);
    expect(await read([...rows, ["Đỗ Văn", "Lái xe", "Tốt", "Năm"]])).toEqual(["D4 other-name"]);
  });

  it("is read with a line end after the workbook", async () => {
    const file = Buffer.concat([xlsx([heads, ha]), Buffer.from("\r\n")]);
    expect(await uploadTable(file, peopleTable)).toMatchObject({ rows: { length: 1 } });
  });
});

it("keeps a criterion that is named like a total", async () => {
  const file = "Tiêu chí;ĐVT;Nguồn;Điểm tối đa\nTổng số (thành viên);Người;Sổ;100";
  expect(await uploadTable(file, scaleTable)).toMatchObject({ rows: { length: 1 } });
});

it("refuses a criterion that the report cannot print", async () => {
  const table = await uploadTable("Tiêu chí;ĐVT;Nguồn;Điểm tối đa\nĐúng hạn ✅;Lần;Sổ;100", scaleTable);
  expect(table.outcome === "read" && parseScaleSheet(table.rows)).toMatchObject({
    wrong: [{ cell: "A2", problem: "unprintable" }],
  });
});

describe("a list of cooperatives", () => {
  const provinces = [...new Set(shipped.organisations.map(({ province }) => province))];
  const { parseKind, parseProvince } = buildSheetContext([], {
    units: [],
    people: new Map(),
    officeHolderIds: new Set(),
    provinces,
    kinds: registryMessages.vi.kinds,
    today: "2022-10-10",
    by: "p",
    nextUnitId: () => "o",
    personId: () => "p",
  });

  it("finds every province by the name that the export writes", () => {
    expect(provinces.map(parseProvince)).toEqual(provinces);
  });

  it.each([
    ["Thành phố Hồ Chí Minh", "TP. Hồ Chí Minh"],
    ["TP.HCM", "TP. Hồ Chí Minh"],
    ["Thừa Thiên - Huế", "Thừa Thiên Huế"],
    ["tỉnh Bà Rịa Vũng Tàu", "Bà Rịa - Vũng Tàu"],
    ["Daklak", "Đắk Lắk"],
    ["Tỉnh", undefined],
  ])("reads the province %s", (text, province) => {
    expect(parseProvince(text)).toBe(province);
  });

  it("reads abbreviated kinds", () => {
    const written = ["Hợp tác xã", "Liên hiệp hợp tác xã", "Quỹ tín dụng nhân dân"].map(parseKind);
    expect(new Set(written.filter(Boolean)).size).toBe(3);
    expect(["HTX", "LH HTX", "QTDND"].map(parseKind)).toEqual(written);
  });

  it("reads exported numbers, and no day from a month", async () => {
    const date = (z: string) => ({ t: "n", v: 46_387, z });
    const table = await uploadTable(
      xlsx([
        ["Mã", "Loại", "Tên đơn vị", "Tỉnh", "MST", "Ngày hoạt động cuối cùng"],
        ["", "HTX", "HTX Một", "Gia Lai", "'0301234500", date('"tháng" mm "năm" yyyy')],
        ["", "HTX", "HTX Hai", "Gia Lai", "5901234000.0", date("[$-409]d-mmm-yy")],
      ]),
      cooperativesTable,
    );
    expect(table.outcome === "read" && readSheetRows(table.rows)).toMatchObject([
      { number: "0301234500", until: "tháng 12 năm 2026" },
      { number: "5901234000", until: "2026-12-31" },
    ]);
    expect(isRegistrationNumber("5.90123E09")).toBe(false);
  });
});

it("prepares the headings of a kind of table once, however many rows look like a header", () => {
  const aliases = vi.fn(() => [heads[0]!]);
  const name = Object.defineProperty({ title: "Tên người" }, "aliases", { get: aliases });
  const spec = { ...peopleTable, headings: { ...peopleTable.headings, [peopleTable.key]: name } };
  const rows = Array.from({ length: 20 }, (_, index) => ({ number: index + 1, cells: heads }));

  readRowsByHeader({ rows, merges: [], hiddenColumns: [], delimited: true }, spec);
  expect(aliases).toHaveBeenCalledOnce();
});

it.each(["6,100,000,001", "6.100.000.001", "6 100 000 001"])("reads the tax code %s as its digits", async (code) => {
  const table = await uploadTable(`Tên HTX;Mã số thuế\nHTX Sen;${code}`, cooperativesTable);
  expect(table.outcome === "read" && readSheetRows(table.rows)).toMatchObject([{ number: "6100000001" }]);
});
