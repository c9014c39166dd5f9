// @module-tag premerge

import { utils, write, type WorkBook } from "@e965/xlsx";
import { strToU8, zipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { cellText } from "#functions/platform/pure/tables/cells.ts";
import { editPart } from "#test/functions/platform/tables/upload-table.ts";
import { rawSheet } from "./raw-sheet.ts";

const read = async (file: Uint8Array | string) => {
  const outcome = await readSpreadsheet(typeof file === "string" ? strToU8(file) : file);
  return outcome.outcome === "read" ? outcome.rows : outcome.outcome;
};

/** Writes a workbook with an independent library. */
const writeXlsx = (book: WorkBook, options = {}): Uint8Array =>
  new Uint8Array(write(book, { type: "array", compression: true, ...options }) as ArrayBuffer);

const buildWorkbook = (cells: Record<string, unknown>, overrides: Partial<WorkBook> = {}): WorkBook => ({
  SheetNames: ["Danh sách", "Khác"],
  Sheets: { "Danh sách": { "!ref": "A1:H20", ...cells }, Khác: utils.aoa_to_sheet([["khác"]]) },
  ...overrides,
});

describe("an uploaded spreadsheet", () => {
  it("is read as displayed: formulas as their results, dates with their day", async () => {
    const file = writeXlsx(
      buildWorkbook({
        A1: { t: "s", v: "Tên & “loại”" },
        C1: { t: "n", v: 46387, z: "dd/mm/yyyy" },
        B7: { t: "s", v: "HTX\nPô Kô", f: 'HYPERLINK("https://example.com","HTX")' },
        D7: { t: "b", v: true },
      }),
      { bookSST: true },
    );
    expect(await read(file)).toEqual([
      {
        number: 1,
        cells: ["Tên & “loại”", undefined, { kind: "date", text: "31/12/2026", day: "2026-12-31" }],
      },
      { number: 7, cells: [undefined, "HTX\nPô Kô", undefined, "TRUE"] },
    ]);
  });

  it.each([
    [43800, "mm/yyyy", "12/2019"],
    [43593, "m/d/yy", "08/05/2019"],
    [0.95, "0%", "95%"],
    [2.125, "#,##0.000", "2,125"],
    [1500000, "#,##0\\ [$₫-42A]", "1.500.000 ₫"],
    [1234.5, "[$$-409]#,##0.00", "$1.234,50"],
    [301234567, "0000000000", "0301234567"],
    [0.1 + 0.2, "General", "0,3"],
    [5900123456001, "General", "5900123456001"],
  ])("shows %d in the format %s as %s", async (v, z, text) => {
    const table = await readSpreadsheet(writeXlsx(buildWorkbook({ A1: { t: "n", v, z } })));
    expect(table.outcome === "read" && cellText(table.rows[0]?.cells[0])).toBe(text);
  });

  it("counts dates from 1904 where the workbook does", async () => {
    const cells = { A1: { t: "n", v: 44925, z: "dd/mm/yyyy" } };
    const file = writeXlsx(buildWorkbook(cells, { Workbook: { WBProps: { date1904: true } } }));
    expect(await read(file)).toMatchObject([{ cells: [{ text: "31/12/2026", day: "2026-12-31" }] }]);
  });

  it("round-trips through writeWorkbook, including special characters", async () => {
    const columns = ["Tên", "Số"];
    const rows = [
      ["Ưỡng <b> “&” 'a'", 12],
      [null, null],
      ["a\r\nb", 0.5],
    ];
    const file = await writeWorkbook({ sheets: [{ name: "a", notes: [], columns, rows }] });
    expect(await read(file)).toEqual([
      { number: 1, cells: columns },
      { number: 2, cells: rows[0] },
      { number: 4, cells: rows[2] },
    ]);
  });

  it("is read from semicolon-separated, tab-separated and UTF-16 text", async () => {
    const rows = [
      { number: 1, cells: ["Tên", "Nơi"] },
      { number: 3, cells: ['HTX "A"; B', "Đắk\nLắk"] },
    ];
    const text = 'Tên;Nơi\r\n;\r\n"HTX ""A""; B";"Đắk\nLắk"\r\n';
    expect(await read(`\uFEFF${text}`)).toEqual(rows);
    expect(await read("a;b;")).toEqual([{ number: 1, cells: ["a", "b", ""] }]);
    expect(await read(text.replaceAll(/(Tên|\r\n);/g, "$1\t").replace(`";"`, `"\t"`))).toEqual(rows);
    expect(await read(Buffer.from(`\uFEFF${text}`, "utf16le"))).toEqual(rows);
  });

  it("may have empty rows and namespace-prefixed tags", async () => {
    const empty = Array.from({ length: 10 }, (_, index) => `<x:row r="${index + 2}" s="1"/>`);
    const first = '<x:row r="1"><x:c r="A1" t="str"><x:f>B1</x:f><x:v>a</x:v></x:c></x:row>';
    expect(await read(rawSheet(first + empty.join("")))).toEqual([{ number: 1, cells: ["a"] }]);
  });

  it.each([
    ["elements nested 70 deep", "<a>".repeat(70) + "</a>".repeat(70)],
    ["a tag of 1,001 attributes", `<row ${Array.from({ length: 1_001 }, (_, index) => `a${index}=""`).join(" ")}/>`],
    ["a cell that is longer than Excel allows", `<row><c t="str"><v>${"a".repeat(300_000)}</v></c></row>`],
  ])("counts as damaged with %s", async (_what, xml) => {
    expect(await read(rawSheet(xml))).toBe("damaged");
  });

  it.each([
    ["a CSV file", (text: string) => strToU8(`a;b\n${text};${text}`)],
    [
      "a workbook, in several runs",
      (text: string) =>
        rawSheet(`<row r="2"><c t="inlineStr"><is><r><t>${text.slice(1)}</t></r><r><t>a</t></r></is></c></row>`),
    ],
  ])("may have cells of 32,767 characters in %s, and names the row of a longer one", async (_what, makeFile) => {
    expect(await readSpreadsheet(makeFile("a".repeat(32_767)))).toMatchObject({ outcome: "read" });
    expect(await readSpreadsheet(makeFile("a".repeat(32_768)))).toEqual({ outcome: "long-cell", row: 2 });
  });

  describe("with comments", () => {
    const search = { score: () => 1, helpSheets: [], maxRows: 10, readsComments: true };
    function readWithComments(text: string, count: number) {
      const file = writeXlsx(buildWorkbook({ B3: { t: "s", v: "An", c: [{ a: "Lan", t: text }] } }));
      const repeated = editPart(file, "xl/comments1.xml", /<comment .*<\/comment>/su, "$&".repeat(count));
      return readSpreadsheet(repeated, search);
    }

    it("may have 32,767 characters in one, and names the row of a longer one", async () => {
      const text = "a".repeat(32_767);
      expect(await readWithComments(text, 1)).toMatchObject({ comments: [{ row: 3, column: 1, text }] });
      expect(await readWithComments(`${text}a`, 1)).toEqual({ outcome: "long-cell", row: 3 });
    });

    it("may have 5,000 on a sheet, and says so if there are more", async () => {
      expect(await readWithComments("a", 5_000)).toHaveProperty("comments.length", 5_000);
      expect(await readWithComments("a", 5_001)).toEqual({ outcome: "comments" });
    });
  });

  it.each([
    ["damaged", strToU8("PK nothing")],
    ["not-a-table", Uint8Array.of(0xff, 0xd8, 0xff, 0xe0, 0, 0x10)],
    ["not-a-table", strToU8("<html><table>")],
    ["not-a-table", zipSync({ "word/document.xml": strToU8("<a/>") })],
    ["ods", writeXlsx(buildWorkbook({}), { bookType: "ods" })],
    ["encoding", Buffer.concat([strToU8("Nguyễn"), Uint8Array.of(0xc0)])],
    ["password", Buffer.concat([Buffer.from("d0cf11e0a1b11ae1", "hex"), Buffer.from("EncryptedPackage", "utf16le")])],
    ["damaged", rawSheet("<row><c><v>1</v></row>")],
    ["quote", strToU8('a;"b')],
    ["old", Buffer.from("d0cf11e0a1b11ae100", "hex")],
    ["too-large", rawSheet("<row/>".repeat(3_000_000))],
    ["damaged", rawSheet(`<row ${"a".repeat(4_000_000)}`)],
    ["too-large", rawSheet("<row><c><v>1</v></c></row>".repeat(70_000))],
  ] as const)("is rejected as %s", async (outcome, file) => {
    expect(await read(file)).toBe(outcome);
  });
});
