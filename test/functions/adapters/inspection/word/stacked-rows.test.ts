import { expect, it } from "vitest";
import { paragraph, run, showWord, tag, value } from "./word-view.ts";

const cell = (...lines: string[]) => tag("tc", ...lines.map((line) => paragraph(run(line))));
const cellWithBreaks = (...lines: string[]) =>
  tag("tc", paragraph(lines.map((line) => run(line)).join(tag("r", "<w:br/>"))));

function show(...rows: string[]) {
  const page = showWord(tag("tbl", ...rows.map((cells) => tag("tr", cells))));
  return {
    rows: page.querySelectorAll("tr").map((row) => row.children.map(({ text }) => text).join("|")),
    rowSpans: page.querySelectorAll("[rowspan]").map((merged) => merged.getAttribute("rowspan")),
    isMarked: page.text.includes("may not be level"),
  };
}

it.each([
  ["empty paragraphs", cell],
  ["line breaks", cellWithBreaks],
])("keeps figures level by their %s, and marks the table", (_, figures) => {
  const items = cell("Doanh thu:", "Cà phê", "Hồ tiêu", "Sầu riêng");
  expect(show(items + figures("", "820", "310", "") + figures(" ", "900", "", "150"))).toMatchObject({
    rows: ["Doanh thu:||", "Cà phê|820|900", "Hồ tiêu|310|", "Sầu riêng||150"],
    isMarked: true,
  });
});

it("gives lines that pair up a row each, without a mark, and extends the cells beside them", () => {
  const merged = (state: string) => tag("tc", tag("tcPr", value("vMerge", state)));
  const first = merged("restart") + cell("Lúa") + cell("tạ") + cell("5");
  expect(show(first, merged("continue") + cell("Cà phê", "Hồ tiêu") + cell("tấn") + cell("820", "310"))).toEqual({
    rows: ["|Lúa|tạ|5", "Cà phê|tấn|820", "Hồ tiêu|310"],
    rowSpans: ["3", "2"],
    isMarked: false,
  });
});

it.each([
  ["answers in words", cell("Nộp thuế", "Bị kỷ luật") + cell("", "Không")],
  ["fewer figures than items", cell("Doanh thu:", "Cà phê", "Hồ tiêu") + cell("820", "310")],
  ["items that only wrapping separates", cell("Doanh thu từ cà phê, doanh thu từ hồ tiêu") + cell("820", "", "310")],
])("marks %s", (_, cells) => {
  expect(show(cell("Mục") + cell("Kết quả"), cells).isMarked).toBe(true);
});

it.each([
  ["a letterhead", cell("HTX SUỐI MÂY", "", "Số: 12") + cell("VIỆT NAM", "Độc lập - Tự do - Hạnh phúc")],
  ["signatures", cell("Nơi nhận:", "- Lưu") + cell("Giám đốc", "", "", "Siu Lanh")],
  ["one padded item", cell("", "Cà phê") + cell("", "", "820")],
])("neither splits nor marks %s", (_, cells) => {
  expect(show(cells)).toMatchObject({ rows: { length: 1 }, isMarked: false });
});

it.each([
  ["Cà phê", true],
  ["GIÁM ĐỐC", false],
])("marks a padded cell that spans rows and begins with %s: %s", (first, isMarked) => {
  const merged = (state: string, ...lines: string[]) =>
    tag("tc", tag("tcPr", value("vMerge", state)), ...lines.map((line) => paragraph(run(line))));
  const rows = [merged("restart", first, "", "Hồ tiêu") + cell("820"), merged("continue") + cell("310")];
  expect(show(cell("Mục") + cell("Tấn"), ...rows).isMarked).toBe(isMarked);
});

it.each([
  ["Doanh thu", "Cà phê", "đạt 820 tấn"],
  ["Nộp thuế", "Bị kỷ luật", "Không"],
  ["Giám đốc", "Kế toán", "BẰNG KHEN"],
])("does not take a first row of %s, %s and %s for headings or signatures", (first, second, result) => {
  const { rows } = show(cell(first, second) + cell("", result), cell("Khác") + cell("5"));
  expect(rows).toEqual([`${first}|`, `${second}|${result}`, "Khác|5"]);
});
