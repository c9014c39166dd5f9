import { expect, it } from "vitest";
import { aSheet, writeSheets } from "#test/functions/platform/tables/upload-table.ts";
import { readListSheet, uploadList } from "./upload-list.ts";

const people = ["STT;Họ và tên;Đơn vị;Chức vụ", "1;Lê An;HTX Sen Vàng;Kế toán"];
const collectives = ["STT;Tên tập thể;Địa chỉ", "1;HTX Sen Vàng;xã An Lạc"];

async function read(lines: readonly string[]): Promise<string[]> {
  const list = await uploadList(writeSheets({ A: aSheet(lines.map((line) => line.split(";"))) }));
  if (list.outcome === "cells") return list.cells.map(({ cell, problem }) => `${cell} ${problem}`);
  return list.outcome === "read" ? list.rows.map(({ name }) => name) : [list.outcome];
}

it.each([
  ["Tên tập thể", [...collectives, ...people], ["C3", "D3"]],
  ["Tên đơn vị", ["STT;Tên đơn vị;Địa chỉ", collectives[1]!, ...people], ["B3"]],
  ["an unknown heading", ["STT;Tên cơ sở;Địa chỉ", collectives[1]!, ...people], ["B3"]],
  ["no row numbers", ["Tên tập thể;Địa chỉ", "HTX Sen Vàng;xã An Lạc", ...people], ["B3"]],
  ["people alone", ["Họ và tên", "Vũ Thị Hoa", ...people], ["B3"]],
  ["the people's columns", [...people, ...collectives], ["C3"]],
])("refuses a second table with other columns, below one with %s", async (_, lines, cells) => {
  expect(await read(lines)).toEqual(cells.map((cell) => `${cell} other-order`));
});

it.each([
  ["a repeated header", [...collectives, collectives[0]!, "2;HTX Suối Mơ;xã Ia Ka"], ["HTX Sen Vàng", "HTX Suối Mơ"]],
  [
    "a header with an unknown synonym",
    [...people, "STT;Họ tên;Đơn vị;Nhiệm vụ", "2;Lê Ba;HTX Sen Vàng;Thủ kho"],
    ["Lê An", "Lê Ba"],
  ],
  ["a letterhead", ["Tên đơn vị:;Liên minh HTX tỉnh", "Phòng Tổ chức", ...people], ["Lê An"]],
  ["a letterhead without colons", ["Đơn vị;HTX Sen Vàng", "Địa chỉ;xã An Lạc", ...people], ["Lê An"]],
])("reads no name from %s", async (_, lines, names) => {
  expect(await read(lines)).toEqual(names);
});

it("takes “Cá nhân” for a group's heading, which ends the one before it", async () => {
  const { rows } = await readListSheet("STT;Họ và tên\nI;Chờ bổ sung\n1;HTX Sen Vàng\nII;Cá nhân\n1;Lê An");
  expect(rows.map(({ remark }) => remark)).toEqual(["Chờ bổ sung", undefined]);
});
