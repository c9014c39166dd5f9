import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { CellErrorTable } from "#functions/platform/components/documents/spreadsheet.tsx";
import { groupErrorsByCause } from "#functions/platform/pure/tables/error-causes.ts";
import { renderComponent } from "#test/support/render-component.tsx";

const errorsAt = (cells: string) => cells.split(" ").map((cell) => ({ cell, found: "", right: "Điền tên" }));

it.each([
  ["C2 C3 C4", "C2 C3 C4"],
  ["C8 C9 C10 C11 C13", "C8–C11 C13"],
  ["A2 B2 A3 B3 A4 B4 A5 B5", "A2–A5 B2–B5"],
  ["A2 B3 A4 B5", "A2 B3 A4 B5"],
  ["C2 C2", "C2"],
])("lists the cells %s as %s", (cells, places) => {
  expect(groupErrorsByCause(errorsAt(cells)).map((cause) => cause.places.join(" "))).toEqual([places]);
});

it("keeps apart the corrections that link to different records", () => {
  const errors = errorsAt("A2 A3").map((error) => ({ ...error, href: `/${error.cell}` }));
  expect(groupErrorsByCause(errors).map(({ href }) => href)).toEqual(["/A2", "/A3"]);
});

it("says how many cells, texts and causes a long list leaves out", () => {
  const invalidCells = [
    ...Array.from({ length: 203 }, (_, at) => ({ cell: `A${2 * at}`, found: `Tên ${at}`, right: "Điền tên" })),
    ...Array.from({ length: 100 }, (_, at) => ({ cell: `B${at}`, found: "", right: `Trùng hàng ${at}` })),
  ];

  const { text } = parse(renderComponent(<CellErrorTable invalidCells={invalidCells} />));

  expect(text).toMatch(/303 ô cần sửa.*100 loại lỗi đầu tiên trong số 101.*A398 và 3 chỗ khác.*và 193 nội dung khác/su);
});
