import { expect, it } from "vitest";
import { formatAgenda, removeListMarker } from "#functions/votes/session/meeting/agenda.rules.ts";

it.each([
  "1. Khai mạc",
  "1.Khai mạc",
  "12) Khai mạc",
  "(3) Khai mạc",
  "3/ Khai mạc",
  "3: Khai mạc",
  "3 - Khai mạc",
  "1.2. Khai mạc",
  "1.2 Khai mạc",
  "II. Khai mạc",
  "đ) Khai mạc",
  "- Khai mạc",
  "• Khai mạc",
  "- 1. Khai mạc",
])("removes the marker of %j", (item) => {
  expect(removeListMarker(item)).toBe("Khai mạc");
});

it.each([
  "2.000 suất quà",
  "1.5 tỷ đồng tiền thưởng",
  "10 năm phong trào",
  "8:30 Khai mạc",
  "8.30 Khai mạc",
  "8 - 9 giờ: Khai mạc",
  "20/11: Tổng kết",
  "V/v bình xét",
  "P. Chủ tịch phát biểu",
])("keeps %j, also after a marker", (item) => {
  expect([removeListMarker(item), removeListMarker(`1. ${item}`)]).toEqual([item, item]);
});

it("gives each item one number, also if it was stored with one", () => {
  expect(formatAgenda(["Khai mạc", "2. Bỏ phiếu"])).toBe("1. Khai mạc\n2. Bỏ phiếu");
});
