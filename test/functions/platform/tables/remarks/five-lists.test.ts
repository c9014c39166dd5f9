import { expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { readRegister } from "#functions/earlier-awards/old-register/read-register.ts";
import { readListSheet } from "#test/functions/submissions/by-list/upload-list.ts";
import { aSheet, writeSheets } from "../upload-table.ts";
import { readRosterSheet, rosters } from "./read-roster.ts";

const lists = {
  ...rosters,
  commendations: { header: ["STT", "Họ và tên", "Đơn vị", "Chức vụ"], row: [1, "Y Lan", "HTX Sen", "Kế toán"] },
  register: {
    header: ["STT", "Họ và tên", "Đơn vị", "Hình thức", "Năm", "Số quyết định", "Ngày ký"],
    row: [1, "Y Lan", "HTX Sen", "GK", 2023, "4/QĐ-LM", "9/1/2024"],
  },
};
type List = keyof typeof lists;

/** A sheet has four records, unless `column` has more cells. `between` stands after the second record. */
type Sheet = {
  above?: unknown[][];
  column?: [heading: string, ...cells: (string | null)[]];
  between?: unknown[][];
  below?: unknown[][];
};

const names = ["Lan", "Mai", "Hoa", "Cúc"];

function buildCells(list: List, { above = [], column, between = [], below = [] }: Sheet): unknown[][] {
  const { header, row } = lists[list];
  const [heading, ...cells] = column ?? [];
  const records = Array.from({ length: Math.max(names.length, cells.length) }, (_, index) => [
    index + 1,
    `${list === "units" ? "HTX" : "Y"} ${names[index % names.length]}`,
    ...row.slice(2),
    cells[index],
  ]);
  return [...above, [...header, heading], ...records.slice(0, 2), ...between, ...records.slice(2), [], ...below];
}

/** Lists what stops a row, what is asked about a row or in general, and what is quoted. */
async function listResults(list: List, sheet: Sheet): Promise<string[]> {
  const cells = buildCells(list, sheet);
  const describe = (verb: string, remarks: readonly (string | undefined)[], general: readonly string[] = []) => [
    ...remarks.flatMap((remark, index) => (remark ? `${verb} ${index + 1}: ${remark}` : [])),
    ...general.map((text) => `asks once: ${text}`),
  ];

  const bytes = writeSheets({ Sheet1: aSheet(cells) });
  if (list === "commendations") {
    const { rows, footnotes } = await readListSheet(bytes);
    return describe(
      "asks",
      rows.map(({ remark }) => remark),
      footnotes,
    );
  }
  if (list === "register") {
    const upload = { outcome: "read", bytes, fields: new URLSearchParams() } as const;
    const register = await readRegister({ readTable: readSpreadsheet }, () => Promise.resolve(upload));
    if ("refusal" in register) throw new Error(JSON.stringify(register));
    const doubts = register.rows.map(({ remarks }) => remarks.find(({ isDoubtful }) => isDoubtful)?.text);
    return describe("asks", doubts, register.footnotes);
  }
  const { refusals, hints } = await readRosterSheet(list, cells);
  return [...describe("stops", refusals), ...hints];
}

const birthDates = Array.from({ length: 30 }, (_, index) => `Sinh ngày ${index + 1}/3/1975`);
const grades: Sheet = { column: ["Xếp loại", "Tốt", "Yếu", "Tốt", "Tốt"] };

it.each<[List, string, Sheet, string[]]>([
  [
    "staff",
    "a plain refusal",
    { column: ["Ghi chú", "Đã nghỉ hưu từ 01/6/2022"] },
    ["stops 1: Ghi chú: Đã nghỉ hưu từ 01/6/2022"],
  ],
  [
    "nominees",
    "a refusal and its cause",
    { column: ["Ghi chú", "Không đạt, bị kỷ luật"] },
    ["stops 1: Ghi chú: Không đạt, bị kỷ luật"],
  ],
  [
    "units",
    "a refusal whose cause must not be stored",
    { column: ["Ghi chú", "Giải thể năm 2021 do giám đốc ốm"] },
    ["stops 1: Ghi chú: Giải thể năm 2021 …"],
  ],
  [
    "staff",
    "a refusal that is taken back",
    { column: ["Ghi chú", "Đã nghỉ hưu, vẫn là thành viên Hội đồng"] },
    ["1. Y Lan Đã nghỉ hưu, vẫn là thành viên Hội đồng"],
  ],
  [
    "nominees",
    "one remark among birth dates",
    { column: ["Ghi chú", ...birthDates, "Để lại đợt sau"] },
    ["31. Y Hoa Để lại đợt sau", "+30 Sinh ngày …"],
  ],
  [
    "nominees",
    "a remark in half of its rows",
    { column: ["Ghi chú", "Đảng viên", "Chờ", "Đảng viên"] },
    ["2. Y Mai Chờ", "1. Y Lan; 3. Y Hoa Đảng viên"],
  ],
  [
    "nominees",
    "many job titles",
    { column: ["Nghề", "Lái xe", "Thợ hàn"], below: [["Bỏ số 2"]] },
    ["A7 Bỏ số 2", "1. Y Lan Nghề: Lái xe", "2. Y Mai Nghề: Thợ hàn"],
  ],
  ["nominees", "bare numbers", { column: ["Ghi chú", "0905 123 456", "12"] }, []],
  ["nominees", "a bare mark", { column: ["Ghi chú", "?", "-"] }, ["1. Y Lan ?"]],
  ["nominees", "a full column of addresses", { column: ["Địa chỉ", "Thôn 1", "Ia Chim", "Đắk Hà", "Sa Thầy"] }, []],
  ["staff", "a full column of homes", { column: ["Nơi ở hiện nay", "Thôn 1", "Ia Chim", "Đắk Hà", "Sa Thầy"] }, []],
  ["commendations", "a column of homes", { column: ["Hộ khẩu thường trú", "Thôn 1", "Ia Chim"] }, []],
  [
    "nominees",
    "words in a mostly empty column",
    { column: ["Địa chỉ", null, "Xem lại"] },
    ["2. Y Mai Địa chỉ: Xem lại"],
  ],
  [
    "nominees",
    "words among numbers",
    { column: ["Năm sinh", "1975", "Xem lại", "1980", "1969"] },
    ["2. Y Mai Năm sinh: Xem lại"],
  ],
  ["nominees", "a gap among ticks", { column: ["Đạt", "x", null, "x", "x"] }, ["2. Y Mai Đạt: (để trống)"]],
  ["nominees", "a rare grade", grades, ["2. Y Mai Xếp loại: Yếu", "+3 Xếp loại: Tốt"]],
  ["nominees", "a note above the header", { above: [["Lưu ý: số 2 chờ"]] }, ["A1 Lưu ý: số 2 chờ"]],
  [
    "nominees",
    "a note below the signatures",
    { below: [["Người lập biểu"], ["Lê An"], ["Chủ tịch bảo bỏ"]] },
    ["A9 Chủ tịch bảo bỏ"],
  ],
  [
    "units",
    "a heading that doubts itself",
    { between: [[null, "Các HTX đã giải thể (xem lại)"]] },
    ["B4 Các HTX đã giải thể (xem lại)"],
  ],
  [
    "units",
    "numbers that start again",
    { column: ["Ghi chú", "Chờ"], between: [[1, "HTX Tre", "xã Ia Chim", "A Blong"]] },
    ["B2. HTX Lan Chờ"],
  ],
  ["commendations", "a note below the rows", { below: [["Bỏ số 2"]] }, ["asks once: Bỏ số 2"]],
  ["commendations", "a note between the rows", { between: [["Bỏ số 2"]] }, ["asks once: Bỏ số 2"]],
  ["commendations", "a note between the rows with a name", { between: [["Y Mai chờ"]] }, ["asks 2: Y Mai chờ"]],
  [
    "commendations",
    "a heading without a number",
    { between: [["Không đạt"]] },
    ["asks 3: Không đạt", "asks 4: Không đạt"],
  ],
  [
    "commendations",
    "a note among the names",
    { between: [[null, "HTX Quỳnh Liên đã giải thể"]] },
    ["asks once: HTX Quỳnh Liên đã giải thể"],
  ],
  ["commendations", "a rare grade", grades, ["asks 2: Xếp loại: Yếu"]],
  ["register", "a rare grade", grades, ["asks 2: Xếp loại: Yếu"]],
  ["register", "a footnote without a name", { below: [["Bỏ số 2"]] }, ["asks once: Bỏ số 2"]],
  ["register", "a footnote with a name", { below: [["Y Mai chờ"]] }, ["asks 2: Y Mai chờ"]],
])("a list of %s with %s", async (list, _, sheet, results) => {
  expect(await listResults(list, sheet)).toEqual(results);
});

const title = [["LIÊN MINH HTX TỈNH KON TUM", null, "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"], ["DANH SÁCH NĂM 2023"]];

it.each<[string, unknown[][]]>([
  [
    "two signers",
    [
      ["Tổng cộng: 4 người"],
      [null, "Người lập biểu", null, "GIÁM ĐỐC"],
      [null, "(Ký, ghi rõ họ tên)"],
      [null, "Lê An", null, "ThS. Y Bích"],
    ],
  ],
  [
    "recipients",
    [
      ["Nơi nhận:", null, null, "TM. BAN THƯỜNG TRỰC"],
      ["- Như trên;", null, null, "CHỦ TỊCH"],
      ["Lưu: VT."],
      [null, null, null, "Lê Văn An"],
    ],
  ],
  [
    "a date and an office",
    [
      [null, null, null, "Kon Tum, ngày 2 tháng 3 năm 2024"],
      [null, null, null, "Chánh Văn phòng"],
      [null, null, null, "Lê An"],
    ],
  ],
  [
    "a month and an acting head",
    [
      [null, null, null, "Kon Tum, tháng 3 năm 2024"],
      [null, null, null, "Q. CHỦ TỊCH"],
      [null, null, null, "Lê An"],
    ],
  ],
  [
    "a board",
    [
      [null, null, "T/M HỘI ĐỒNG QUẢN TRỊ"],
      [null, null, "Chủ tịch Hội đồng quản trị"],
      [null, null, "Lê An"],
      ["Trang 1/1"],
    ],
  ],
  ["its author's name", [["(Danh sách này có 04 (bốn) cá nhân)./."], ["Người lập: Lê Văn An"]]],
  ["a sum of money", [["Tổng số tiền thưởng: 2.000.000 đồng"], ["Số tiền bằng chữ: Hai triệu đồng"]]],
])("a title and a closing with %s say nothing on any list", async (_, below) => {
  for (const list of Object.keys(lists) as List[])
    expect([list, await listResults(list, { above: title, below })]).toEqual([list, []]);
});
