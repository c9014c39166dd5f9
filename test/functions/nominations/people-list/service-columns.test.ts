import { expect, it } from "vitest";
import { parsePeopleSheet, peopleTable } from "#functions/nominations/people-list/people-sheet.rules.ts";
import { uploadTable } from "#test/functions/platform/tables/upload-table.ts";

const merit = "Quyết toán đúng hạn";

async function read(heading: string, cell: string, achievements = merit) {
  const list = `Họ và tên;Chức vụ;Thành tích;${heading}\nLê Thu Hà;Kế toán;${achievements};${cell}`;
  const table = await uploadTable(list, peopleTable);
  if (table.outcome !== "read") throw new Error(`The list was refused: ${table.outcome}`);

  const isCalledUnread = JSON.stringify(table.notes).includes(heading);
  const { personRows, notes } = parsePeopleSheet(table.rows);
  const dropped = notes.find(({ kind }) => kind === "service-cells")?.examples;
  return { achievements: personRows[0]?.person.achievements, isCalledUnread, dropped };
}

it.each([
  ["Số năm công tác", "22"],
  ["Thời gian công tác trong HTX", "22 năm 6 tháng"],
  ["Số năm công tác (tính đến hết năm 2022)", "Trên 20 năm"],
  ["Thâm niên", "2001-2022"],
  ["Thời gian công tác", "3/2001-5/2022"],
  ["Xếp loại năm 2021", "Hoàn thành xuất sắc nhiệm vụ"],
  ["Kết quả đánh giá", "HTXSNV"],
  ["Năm công tác", "22"],
  ["Số năm CT", "22 năm (quy đổi)"],
  ["Xếp loại 2021", "Chưa hoàn thành"],
  ["Xếp loại 2021", "Trung bình"],
  ["Xếp loại 2021", "Yếu"],
  ["Xếp loại 2021", "Lao động tiên tiến"],
])("puts %s (%s) before the achievements", async (heading, cell) => {
  expect(await read(heading, cell)).toEqual({ achievements: `${heading}: ${cell}\n${merit}`, isCalledUnread: false });
});

it.each(["Năm sinh", "Thời gian sinh", "Số năm công tác, nơi ở", "Ghi chú"])(
  "says that it does not read a column headed %s",
  async (heading) => {
    expect(await read(heading, "22")).toMatchObject({ achievements: merit, isCalledUnread: true });
  },
);

it.each(["064185001234", "0912 345 678", "0912-345-678", "12/03/1975", "1975-03-12", "Thôn 3 Đăk Hà", "李小梅", "-"])(
  "keeps no %s from a shifted row",
  async (cell) => {
    expect((await read("Số năm công tác", cell)).achievements).toBe(merit);
  },
);

it("says which cell it did not keep, without storing its text", async () => {
  const { dropped } = await read("Thời gian công tác", "Từ 01/03/2001 đến nay");
  expect(dropped).toEqual([{ at: "2", text: "Thời gian công tác" }]);
});

it.each<[string, object[] | undefined]>([
  ["Số năm gắn bó", [{ at: "", text: "Số năm gắn bó" }]],
  ["Quá trình công tác", [{ at: "", text: "Quá trình công tác" }]],
  ["Năm sinh", undefined],
])("says how to write the heading %s, if it is one of service", async (heading, dropped) => {
  expect((await read(heading, "22")).dropped).toEqual(dropped);
});

it("does not let the years stand in for missing achievements", async () => {
  expect((await read("Số năm công tác", "22", "")).achievements).toBe("");
});
