import { expect, it } from "vitest";
import { parsePeopleSheet, peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { aSheet, uploadTable, writeSheets } from "#test/functions/platform/tables/upload-table.ts";

/** Returns each person as "title|name", and the cells from which no title was taken. */
async function read(file: Uint8Array | string) {
  const table = await uploadTable(file, peopleTable);
  if (table.outcome !== "read") return table;

  const { personRows, notes } = parsePeopleSheet(table.rows);
  const unused = notes.find(({ kind }) => kind === "salutations")?.examples ?? [];
  return {
    people: personRows.map(({ person }) => `${person.salutation ?? "-"}|${person.nomineeName}`),
    unused: unused.map(({ at }) => at),
  };
}

const aList = (headings: string, cells: string, name = "Lê Thu Hà") =>
  `Họ và tên;Chức vụ;Thành tích;${headings}\n${name};Kế toán;Quyết toán đúng hạn;${cells}`;

it.each(["Giới tính", "GIỚI TÍNH (Nam/Nữ)", "Nam/Nữ", "Ông/Bà", "Ông (Bà)", "Danh xưng"])(
  "reads a column headed %s",
  async (heading) => {
    expect(await read(aList(heading, "Nữ"))).toEqual({ people: ["Bà|Lê Thu Hà"], unused: [] });
  },
);

it.each([
  ["Ông", "Ông"],
  ["NAM", "Ông"],
  ["bà.", "Bà"],
  ["Nu", "Bà"],
  ["Nữ".normalize("NFD"), "Bà"],
  ["", "-"],
])("reads the cell %j as %s", async (cell, title) => {
  expect(await read(aList("Giới tính", cell))).toEqual({ people: [`${title}|Lê Thu Hà`], unused: [] });
});

it.each(["x", "1", "Khác", "Ông/Bà", "Trần Văn Nam"])("takes no title from %j, and names the cell", async (cell) => {
  expect(await read(aList("Giới tính", cell))).toEqual({ people: ["-|Lê Thu Hà"], unused: ["D2"] });
});

it.each([
  ["Quách Thị Nhạn", "Nam"],
  ["QUÁCH THỊ NHẠN", "Ông"],
  ["Tôn Nữ Thị Ninh", "Nam"],
  ["Ông Thị Kim Lan", "Nam"],
  ["Trần Văn Bình", "Nữ"],
])("takes no title for %s from a dragged-down %j, and names the cell", async (name, cell) => {
  expect(await read(aList("Giới tính", cell, name))).toEqual({ people: [`-|${name}`], unused: ["D2"] });
});

it.each([
  ["Quách Thị Nhạn", "Nữ", "Bà|Quách Thị Nhạn"],
  ["Bà Ông Mỹ Linh", "", "Bà|Ông Mỹ Linh"],
  ["Ông Ông Minh Tuấn", "", "Ông|Ông Minh Tuấn"],
  ["Văn Thị Hoa", "Nữ", "Bà|Văn Thị Hoa"],
  ["Văn Thu Hà", "Nữ", "Bà|Văn Thu Hà"],
  ["Lê Thanh Văn", "Nữ", "Bà|Lê Thanh Văn"],
  ["Trần Văn Thị", "Nam", "Ông|Trần Văn Thị"],
  ["Lê Thi Sách", "Nam", "Ông|Lê Thi Sách"],
  ["Bà Trần Văn Anh", "Nữ", "Bà|Trần Văn Anh"],
])("keeps the title of %s beside %j", async (name, cell, person) => {
  expect(await read(aList("Giới tính", cell, name))).toEqual({ people: [person], unused: [] });
});

it("prefers a title before the name, and names the cell that disagrees", async () => {
  expect(await read(aList("Giới tính", "Nam", "Bà Lê Thu Hà"))).toEqual({ people: ["Bà|Lê Thu Hà"], unused: ["D2"] });
});

it.each([
  ["Bà;Nữ", "Bà", []],
  [";Nữ", "Bà", []],
  ["Đ/c;Nữ", "Bà", []],
  ["Ông;Nữ", "-", ["D2"]],
])("reads the two columns of %j as %s", async (cells, title, unused) => {
  expect(await read(aList("Ông/Bà;Giới tính", cells))).toEqual({ people: [`${title}|Lê Thu Hà`], unused });
});

const ticked = [
  ["Họ và tên", "Giới tính", "", "Chức vụ", "Thành tích"],
  ["", "Nam", "Nữ", "", ""],
  ["Lê Thu Hà", "", "x", "Kế toán", "Quyết toán đúng hạn"],
  ["Phạm Quốc Bảo", "x", "", "Thủ kho", "Giảm hao hụt"],
];

it.each([
  ["a workbook", writeSheets({ list: aSheet(ticked, ["A1:A2", "B1:C1", "D1:D2", "E1:E2"]) }), ["B3", "B4"]],
  ["a CSV file", ticked.map((row) => row.join(";")).join("\n"), ["B4"]],
])("takes no title from ticks under Nam and Nữ in %s", async (_, file, unused) => {
  expect(await read(file)).toEqual({ people: ["-|Lê Thu Hà", "-|Phạm Quốc Bảo"], unused });
});

it("loads the template that had no such column", async () => {
  const { columns, headings } = peopleTable;
  const titles = columns.slice(0, -1).map((column) => headings[column].title);
  const file = writeSheets({ list: aSheet([titles, ["Lê Thu Hà", "Kế toán", "Quyết toán đúng hạn"]]) });
  expect(await read(file)).toEqual({ people: ["-|Lê Thu Hà"], unused: [] });
});

it("keeps a woman's family name Ông in a list that puts titles before other names", async () => {
  const list = `${aList("Giới tính", "Nữ", "Ông Mỹ Linh")}\nÔng Lê Văn Ba;Thủ kho;Giữ kho tốt;Nam`;
  expect(await read(list)).toEqual({ people: ["Bà|Ông Mỹ Linh", "Ông|Lê Văn Ba"], unused: [] });
});
