import { expect, it } from "vitest";
import { addressHolder } from "#functions/nominations/letters/certificate.rules.ts";

it.each([
  ["Y Hoa", "Bà", "Bà Y Hoa"],
  ["Lê Văn Anh", "Bà", "Bà Lê Văn Anh"],
  ["Nguyễn Văn Hùng", undefined, "Ông Nguyễn Văn Hùng"],
  ["Ông Thị Lan", undefined, "Bà Ông Thị Lan"],
  ["Ông Mỹ Linh", "Bà", "Bà Ông Mỹ Linh"],
  ["Bà Tô Ngọc Lan", undefined, "Bà Tô Ngọc Lan"],
  ["Trần Minh Anh", undefined, "Ông (Bà) Trần Minh Anh"],
] as const)("addresses %s, given %s, as %s", (name, salutation, addressed) => {
  expect(addressHolder(name, { kind: "individual", salutation })).toBe(addressed);
});

it("leaves a collective's name as it is", () => {
  expect(addressHolder("HTX Văn Giang", { kind: "collective" })).toBe("HTX Văn Giang");
});
