// @module-tag premerge

import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { describe, expect, it } from "vitest";
import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import { parseSheetDate } from "#functions/platform/pure/tables/sheet-dates.ts";
import { parseJsonFile } from "#infra/parse-json-file.ts";
import { aSheet, editPart, uploadTable, writeSheets } from "./upload-table.ts";

const heads = ["Họ và tên", "Chức vụ, đơn vị công tác", "Tóm tắt thành tích"];
const tuyen = ["Trịnh Thị Tuyền", "Thủ quỹ, HTX Nam Yang", "Thu đủ vốn; tăng 12,5 %"];
const cong = ["Tòng Văn Cộng", "Thủ kho, HTX Nam Yang", "Không thất thoát"];
const people = [tuyen, cong];

const read = async (file: Uint8Array | string) => {
  const table = await uploadTable(file, peopleTable);
  const notes = Object.fromEntries(
    table.notes.map(({ kind, examples }) => [kind, examples.map(({ at, text }) => at || text)]),
  );
  if (table.outcome !== "read") return { ...table, notes };
  return { rows: table.rows.map(({ text }) => peopleTable.needed.map(text)), notes };
};
const xlsx = (rows: unknown[][], merges: string[] = []) => writeSheets({ A: aSheet(rows, merges) });
const csv = (rows: readonly string[][], separator = ",") =>
  rows.map((row) => row.map((cell) => `"${cell}"`).join(separator)).join("\r\n");
const splitName = ([name = "", ...rest]: string[]) => [...name.split(/ (?=\S+$)/u), ...rest];

describe("the header", () => {
  const split = people.map(splitName);
  it.each([
    ["merged over two columns", xlsx([[heads[0], null, ...heads.slice(1)], ...split], ["A1:B1"])],
    ["left empty by a CSV export", csv([[heads[0]!, "", ...heads.slice(1)], ...split])],
    ["in two headings", xlsx([["Họ đệm", "Tên", ...heads.slice(1)], ...split])],
    ["in two rows", xlsx([[heads[0], null, ...heads.slice(1)], ["Họ", "Tên"], ...split], ["A1:B1", "C1:C2", "D1:D2"])],
    ["in two rows of a CSV file", csv([[heads[0]!, "", ...heads.slice(1)], ["Họ lót", "Tên", "", ""], ...split])],
  ])("joins a name %s", async (_, file) => {
    expect(await read(file)).toEqual({ rows: people, notes: { "joined-columns": ["A", "B"] } });
  });

  it("does not repeat a given name that is there for sorting", async () => {
    const file = xlsx([
      [...heads, "Tên"],
      [...tuyen, "Tuyền"],
      [...cong, "Cộng"],
    ]);
    expect(await read(file)).toEqual({ rows: people, notes: { "other-columns": ["D"] } });
  });

  it("may be spelled otherwise, under a title and a group heading", async () => {
    const file = xlsx(
      [
        ["DANH SÁCH"],
        ["Đơn vị", "HTX Nam Yang"],
        ["HỌ TÊN (*)", "Công tác", null, "Tóm tắt"],
        [null, "Chuc vu", "Đơn vị", "thành tích"],
        ...people.map(([name, position = "", merits]) => [name, ...position.split(", "), merits]),
      ],
      ["A1:D1", "A3:A4", "B3:C3"],
    );
    expect(await read(file)).toMatchObject({ rows: people });
  });

  it("includes a second row that its merged cells span, and no hints", async () => {
    const rows = [
      [...heads, "Khen thưởng đã được nhận"],
      [null, null, null, "Hình thức", "Năm"],
      ["(ghi rõ)", "(đầy đủ)"],
      [...tuyen, "Giấy khen", 2019],
    ];
    const table = await uploadTable(xlsx(rows, ["A1:A2", "D1:E1"]), peopleTable);
    expect(table.outcome === "read" && table.rows.map(({ text }) => text("earlierAwards"))).toEqual([
      "Giấy khen, 2019",
    ]);
  });

  it("is refused with the column that is missing, hidden or there twice", async () => {
    expect(await read(csv([["Danh sách"], heads.slice(0, 2)]))).toMatchObject({
      outcome: "no-heads",
      row: 2,
      missing: [heads[2]],
    });
    const hidden = { ...aSheet([heads, tuyen]), "!cols": [{}, { hidden: true }] };
    expect(await read(writeSheets({ A: hidden }))).toMatchObject({
      outcome: "hidden-column",
      at: "B",
    });
    expect(await read(xlsx([[...heads, heads[0]], tuyen]))).toMatchObject({
      outcome: "twice",
      at: "A1, D1",
    });
  });
});

describe("the rows", () => {
  const office = [
    ["STT", ...heads],
    ["(1)", "(2)", "(3)", "(4)"],
    ["I", "Ban giám đốc"],
    ["1", ...tuyen],
    ["", "Khối sản xuất"],
    ["STT", ...heads],
    ["2", ...cong],
    ["3"],
    ["", "Tổng cộng: 2 người"],
    ["", "", "", "Gia Lai, ngày 10 tháng 10 năm 2022"],
    ["", "NGƯỜI LẬP BIỂU", "KẾ TOÁN", "GIÁM ĐỐC"],
    ["", "Lê Thị Hà", "Võ Văn Tư", "Đỗ Văn Năm"],
  ];
  it.each([xlsx(office), csv(office)])("leave out everything around the people", async (file) => {
    const skipped = ["2", "3", "5", "6", "9", "10", "11", "12"];
    expect(await read(file)).toEqual({ rows: people, notes: { "other-rows": skipped } });
  });

  it("keep an incomplete person, so that the problem is reported", async () => {
    const { rows } = (await read(xlsx([heads, ["Tống Công"], tuyen, ["A Dơi"], ["Tô Lan"]]))) as {
      rows: string[][];
    };
    expect(rows.map(([name]) => name)).toEqual(["Tống Công", tuyen[0], "A Dơi", "Tô Lan"]);
  });

  it("leave out hidden rows and columns", async () => {
    const sheet = {
      ...aSheet([[...heads, "Lương"], [...tuyen, 9], ["Lê Ẩn", "a", "b"], cong]),
      "!rows": [{}, {}, { hidden: true }],
      "!cols": [{}, {}, {}, { hidden: true }],
    };
    const notes = { "hidden-rows": ["3"], "hidden-columns": ["D"] };
    expect(await read(writeSheets({ A: sheet }))).toEqual({ rows: people, notes });
  });

  it("share a cell that is merged downwards, and are one record under a merged name", async () => {
    const file = xlsx([heads, tuyen, [null, null, "Giải nhất"], [cong[0], null, cong[2]]], ["A2:A3", "B2:B4"]);
    expect(await read(file)).toMatchObject({
      rows: [
        [tuyen[0], tuyen[1], `${tuyen[2]}\nGiải nhất`],
        [cong[0], tuyen[1], cong[2]],
      ],
    });
  });

  it("name error cells and formulas without a result, also past column Z", async () => {
    const gap = Array.from({ length: 26 }, () => null);
    const rows = [heads, [{ t: "e", v: 0x2a }, "a", "#REF!"], [{ t: "s", v: "x" }]];
    const file = xlsx(rows.map((row) => [...gap, ...row]));
    const edited = editPart(file, "xl/worksheets/sheet1.xml", /<c r="AA3".*?<\/c>/u, '<c r="AA3"><f>A1</f><v/></c>');
    expect(await read(edited)).toMatchObject({
      cells: [
        { cell: "AA2", found: "#N/A", problem: "error" },
        { cell: "AC2", problem: "error" },
        { cell: "AA3", problem: "uncalculated" },
      ],
    });
  });

  it("convert legacy fonts in a workbook, but guess no CSV file's encoding", async () => {
    const tcvn3 = ["NguyÔn ThÞ Hång", "Tæ tr\u00adëng", "Gi¶m tiÒn ®iÖn"];
    const expected = {
      rows: [["Nguyễn Thị Hồng", "Tổ trưởng", "Giảm tiền điện"]],
      notes: { "legacy-font": ["A2", "B2", "C2"] },
    };
    expect(await read(xlsx([heads, tcvn3]))).toEqual(expected);
    const ansi = Buffer.from(csv([["Hä vµ tªn", "Chøc vô", "Thµnh tÝch"], tcvn3]), "latin1");
    expect(await read(ansi)).toMatchObject({ outcome: "encoding", row: 1 });
  });

  it("are refused above the limit", async () => {
    const many = (length: number) => csv([heads, ...Array.from({ length }, () => tuyen)]);
    expect(await read(many(1_000))).toMatchObject({ rows: { length: 1_000 } });
    expect(await read(many(1_001))).toMatchObject({ outcome: "too-many" });
    expect(await read(many(4_000))).toMatchObject({ outcome: "too-large" });
  });
});

describe("the sheet", () => {
  const [list, other] = [aSheet([heads, ...people]), aSheet([heads, ["Lê Ẩn", "a", "b"]])];
  const openOn = (file: Uint8Array, tab: number) =>
    editPart(file, "xl/workbook.xml", "<sheets>", `<bookViews><workbookView activeTab="${tab}"/></bookViews><sheets>`);

  it("is a visible one with the header", async () => {
    const sheets = { Cũ: other, Bìa: aSheet([["Bìa"]]), DS: list, Sheet4: aSheet([]) };
    const file = writeSheets(sheets, { Workbook: { Sheets: [{ Hidden: 1 }] } });
    const notes = { "hidden-sheets": ["Cũ"], "other-sheets": ["Bìa"] };
    expect(await read(file)).toEqual({ rows: people, notes });
  });

  it("is the one that Excel opens on, unless that is the template's example", async () => {
    expect(await read(openOn(writeSheets({ Cũ: other, Mới: list }), 1))).toEqual({
      rows: people,
      notes: { "other-sheets": ["Cũ"] },
    });
    expect(await read(openOn(writeSheets({ DS: list, "Hướng dẫn": other }), 1))).toEqual({
      rows: people,
      notes: {},
    });
  });
});

describe("a CSV file", () => {
  const titled = (separator: string) => `DANH SÁCH, ĐỢT 1; NĂM 2022\r\n${csv([heads, ...people], separator)}`;
  const utf16 = Buffer.from(titled("\t"), "utf16le");
  const bytes1258 = new TextDecoder("windows-1258").decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  const windows1258 = Uint8Array.from(
    titled(";")
      .normalize("NFD")
      .replaceAll(
        /(\p{L})([\u0323]?)([\u0302\u0306\u031b])/gu,
        (_, letter: string, dot: string, shape: string) => (letter + shape).normalize("NFC") + dot,
      ),
    (letter) => bytes1258.indexOf(letter),
  );

  it.each([
    ...[",", ";", "\t", "|", ", "].map((separator) => [`"${separator}"`, titled(separator)] as const),
    ["a declared separator", `\uFEFFsep=~\r\n${titled("~")}`],
    ["little-endian UTF-16", Buffer.concat([Buffer.of(0xff, 0xfe), utf16])],
    ["big-endian UTF-16", Buffer.concat([Buffer.of(0xfe, 0xff), Buffer.from(utf16).swap16()])],
  ] as const)("is read under a title with %s", async (_, file) => {
    expect(await read(file)).toEqual({ rows: people, notes: {} });
  });

  it("is refused in Windows-1258, with the advice to save it as UTF-8", async () => {
    expect(await read(windows1258)).toMatchObject({ outcome: "encoding", row: 1 });
  });

  it("is refused in UTF-16 without a byte order mark, with its encoding among the causes", async () => {
    for (const file of [utf16, Buffer.from(utf16).swap16()])
      expect(await read(file)).toMatchObject({ outcome: "not-a-table" });
    expect(spreadsheetMessages.vi.unread["not-a-table"]).toContain("bảng mã");
    expect(spreadsheetMessages.en.unread["not-a-table"]).toContain("encoding");
  });

  const wideHeads = csv([[...heads, "Khen thưởng đã có", "Ghi chú"]]);
  it.each([
    ["a comma and a space", "Lê Hà,Kế toán, HTX A,Tốt", ["2"]],
    ["a decimal comma", "Lê Hà,Kế toán,Tăng 12,5 %", ["2"]],
    ["more cells than its neighbours", "Lê Hà,Kế toán,HTX A,Tốt\nLê Na,Thủ quỹ,Tốt", ["2"]],
    ["quoted commas", 'Lê Hà,"Kế toán, HTX A",Tốt\nLê Na, "Thủ quỹ, HTX A",Tốt', undefined],
  ])("queries a short row only if it may be shifted: %s", async (_, rows, queried) => {
    expect((await read(`${wideHeads}\n${rows}`)).notes["split-cells"]).toEqual(queried);
  });

  it("is refused where a separator, a quote or the encoding changed a cell", async () => {
    const start = `${csv([heads, tuyen])}\n\n`;
    expect(await read(`${start}Lê Hà,Kế toán, HTX A,Tốt`)).toMatchObject({
      cells: [{ cell: "D4", problem: "shifted" }],
    });
    expect(await read(`${start}"Lê Hà,a,b\nx,y,z`)).toMatchObject({ outcome: "quote", row: 4 });
    expect(await read(`${start}Nguy?n Hà,a,b`)).toMatchObject({
      cells: [{ cell: "A4", problem: "garbled" }],
    });
    expect(await read("H? và tên,Ch?c v?,Thành tích")).toMatchObject({
      outcome: "encoding",
      row: 1,
    });
  });
});

it.each([0, false, "-", "00/01/1900"])("queries the placeholder %s of a formula", async (value) => {
  const file = xlsx([heads, tuyen, ["Lê Hà", "Kế toán", value]]);
  expect((await read(file)).notes).toEqual({ placeholders: ["C3"] });
});

it.each([
  ["1/2/2026", "2026-02-01"],
  ["01.02.2026 00:00:00", "2026-02-01"],
  ["2026/2/1", "2026-02-01"],
  ["Ngày 1 tháng 2 năm 2026", "2026-02-01"],
  ["12/31/2026", undefined],
  ["1/2/26", undefined],
  ["2026", undefined],
])("reads the date %s as %s", (text, day) => {
  expect(parseSheetDate(text)).toBe(day);
});

it("reads a registry file as Notepad saves it", () => {
  const text = '\uFEFF{"name":\n"Liên minh"}';
  const utf16 = Buffer.from(text, "utf16le");
  for (const bytes of [Buffer.from(text), utf16, Buffer.from(utf16).swap16()])
    expect(parseJsonFile(legacyHookDecode(bytes))).toEqual({ name: "Liên minh" });
  expect(() => parseJsonFile(legacyHookDecode(Buffer.from(text.slice(1), "latin1")))).toThrow("Line 2");
  expect(() => parseJsonFile(legacyHookDecode(utf16.subarray(2)))).toThrow("save the file as UTF-8");
});
