import { describe, expect, it } from "vitest";
import { peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { aSheet, editPart, uploadTable, writeSheets } from "./upload-table.ts";

const heads = ["Họ và tên", "Chức vụ", "Tóm tắt thành tích"];
const nhung = ["Lương Thị Nhung", "Kế toán", "Quyết toán đúng hạn"];
const dung = ["Siu Văn Dũng", "Tổ trưởng", "Giảm hao hụt"];

/** Style 1 is struck out, and style 2 says that it is not. */
const styles = `<styleSheet><fonts><font/><font><strike/></font><font><strike val="0"/></font></fonts>
  <cellXfs><xf fontId="0"/><xf fontId="1"/><xf fontId="2"/></cellXfs>
  <dxfs><dxf><font><strike/></font></dxf></dxfs></styleSheet>`;
const sheet = "xl/worksheets/sheet1.xml";
type Edit = readonly [part: string, from: string | RegExp, to: string];

const style = (cells: string, index = 1): Edit => [sheet, new RegExp(`<c r="${cells}"`, "gu"), `$& s="${index}"`];
const shared = (text: string, runs: string): Edit => ["xl/sharedStrings.xml", `<t>${text}</t>`, runs];
const run = (text: string, font?: string) =>
  `<r>${font === undefined ? "" : `<rPr>${font}</rPr>`}<t xml:space="preserve">${text}</t></r>`;
const struck = (text: string) => run(text, "<strike/>");

async function read(edits: readonly Edit[], rows: unknown[][] = [heads, dung, nhung], merges: string[] = []) {
  let file = editPart(writeSheets({ A: aSheet(rows, merges) }), "xl/styles.xml", /<styleSheet.*/su, styles);
  for (const edit of edits) file = editPart(file, ...edit);
  const table = await uploadTable(file, peopleTable);
  return {
    rows: table.outcome === "read" ? table.rows.map(({ text }) => peopleTable.needed.map(text)) : table.outcome,
    notes: table.notes.flatMap(({ kind, examples }) => examples.map(({ at, text }) => `${kind} ${at} ${text}`)),
  };
}

describe("struck-out text", () => {
  const withoutDung = { rows: [nhung], notes: ["struck-rows 2 Siu Văn Dũng"] };

  it.each<[string, Edit[]]>([
    ["every cell's style", [style("[A-C]2")]],
    ["the name's style", [style("A2")]],
    ["the row's style", [[sheet, '<row r="2"', '$& s="1" customFormat="1"']]],
    ["a shared string", [shared(dung[0]!, struck("Siu Văn") + run(" ", "") + struck(" Dũng"))]],
    ["an inline string", [[sheet, /<c r="A2".*?<\/c>/u, `<c r="A2" t="inlineStr"><is>${struck(dung[0]!)}</is></c>`]]],
    ["a style, with a remark after it", [style("A2"), shared(dung[0]!, run(dung[0]!) + run(" (đã rút)", "<b/>"))]],
  ])("leaves out a row whose name is struck out by %s", async (_, edits) => {
    expect(await read(edits)).toEqual(withoutDung);
  });

  it("leaves out every row of a merged name", async () => {
    const rows = [heads, dung, [null, "Thủ kho", "Giữ kho"], nhung];
    expect(await read([style("A2")], rows, ["A2:A3"])).toEqual(withoutDung);
  });

  it("reads the text that replaces it", async () => {
    const edits = [shared(dung[0]!, run("Siu Văn ") + struck("Dũng") + run("Dung", "")), style("C3")];
    expect(await read(edits)).toEqual({
      rows: [
        ["Siu Văn Dung", ...dung.slice(1)],
        [...nhung.slice(0, 2), ""],
      ],
      notes: ["struck-cells A2 Dũng", "struck-cells C3 Quyết toán đúng hạn"],
    });
  });

  it.each<[string, Edit[]]>([
    ["a font that turns it off", [style("[A-C]2", 2)]],
    ["a run that turns it off", [style("A2"), shared(dung[0]!, run(dung[0]!, '<strike val="false"/>'))]],
    ["cells with their own style in a struck row", [[sheet, '<row r="2"', '$& s="1"'], style("[A-C]2", 0)]],
  ])("is not seen in %s", async (_, edits) => {
    expect(await read(edits)).toEqual({ rows: [dung, nhung], notes: [] });
  });

  it("warns of a conditional format, whose formula it cannot evaluate", async () => {
    const rule = (range: string, id: number) =>
      `<conditionalFormatting sqref="${range}"><cfRule type="expression" dxfId="${id}"/></conditionalFormatting>`;
    expect(await read([[sheet, "</sheetData>", `$&${rule("A2:C3", 0)}${rule("B2", 1)}`]])).toEqual({
      rows: [dung, nhung],
      notes: ["strike-rules A2:C3 "],
    });
  });

  it("refuses text that combining characters strike out", async () => {
    const file = [heads, [dung[0]!.replaceAll(/./gu, "$&\u0336"), ...dung.slice(1)]].join("\n");
    expect(await uploadTable(file, peopleTable)).toMatchObject({ cells: [{ cell: "A2", problem: "struck" }] });
  });

  it("explains a list that it leaves empty", async () => {
    expect(await read([style("A2")], [heads, dung])).toEqual({ ...withoutDung, rows: "empty" });
  });
});
