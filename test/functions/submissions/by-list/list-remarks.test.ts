import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { applyRemarkAnswers, listRemarkChoices } from "#functions/submissions/by-list/list-choices.rules.ts";
import { aSheet, writeSheets } from "#test/functions/platform/tables/upload-table.ts";
import { readListSheet } from "./upload-list.ts";

const header = ["STT", "Họ và tên", "Đơn vị", "Chức vụ"];
const an = [1, "Lê An", "HTX Sen Vàng", "Kế toán"];
const hoa = [2, "Bà Vũ Thị Hoa", "HTX Sen Vàng", "Thủ kho"];
const refused = "Không đạt";

type Extras = { comments?: Record<string, string>; merges?: string[]; tab?: string; hiddenRow?: number };

/** Gives each row's remark, and then the footnotes in brackets. */
async function read(cells: unknown[][], { comments = {}, merges, tab = "Sheet1", hiddenRow }: Extras = {}) {
  const sheet = aSheet(cells, merges);
  for (const [address, text] of Object.entries(comments)) sheet[address].c = [{ a: "Lan", t: text }];
  if (hiddenRow)
    sheet["!rows"] = Array.from({ length: hiddenRow }, (_, index) => ({ hidden: index === hiddenRow - 1 }));

  const { rows, footnotes } = await readListSheet(writeSheets({ [tab]: sheet }));
  return [...rows.map(({ remark = "" }) => remark), ...footnotes.map((text) => `[${text}]`)];
}

describe("a remark in a column", () => {
  it.each([
    ["Ghi chú", refused, `Ghi chú: ${refused}`],
    ["Ghi chú", "Đã rút; [xem lại]", "Ghi chú: Đã rút; xem lại"],
    [refused, "x", refused],
    ["Ghi chú", "chờ bổ sung", "Ghi chú: chờ bổ sung"],
    ["Ghi chú", "x", "Ghi chú: x"],
    ["Ghi chú", "Đảng viên", "Ghi chú: Đảng viên"],
    ["Ý kiến hội đồng", "Để năm sau", "Ý kiến hội đồng: Để năm sau"],
    ["Thành tích", refused, refused],
    ["Địa chỉ", "Đã giải thể", "Địa chỉ: Đã giải thể"],
    ["Thành tích", "Đã giải thể", "Đã giải thể"],
    ["Thành tích", "Tạo đột phá sản xuất, đoạt giải thể thao", ""],
    ["Thành tích", "Không ngừng hoạt động vì thành viên", ""],
    ["Đạt", "x", ""],
    ["Nữ", "x", ""],
    ["Số điểm", "95", ""],
    ["Hình thức khen thưởng", "Giấy khen", ""],
    ["Ghi chú", "Đề nghị giấy khen", ""],
    ["Thành tích", "Đề nghị khen vì sổ sách tốt", ""],
    ["Ghi chú", "Khối 1", ""],
  ])("under %j, %j gives %j", async (heading, text, remark) => {
    expect(await read([header.concat(heading), an.concat(text)])).toEqual([remark]);
  });

  it("is the gap among the ticks of others", async () => {
    expect(await read([[...header, "Đạt"], [...an, "x"], hoa])).toEqual(["", "Đạt: (để trống)"]);
  });

  it("is a rare grade", async () => {
    const rows = [an.concat("Tốt"), hoa.concat("Yếu"), an.concat("tốt")];
    expect(await read([header.concat("Xếp loại"), ...rows])).toEqual(["", "Xếp loại: Yếu", ""]);
  });

  it("is about each row that it is merged over", async () => {
    const remarks = await read([[...header, "Ghi chú"], [...an, "Hoãn"], hoa], { merges: ["E2:E3"] });
    expect(remarks).toEqual(["Ghi chú: Hoãn", "Ghi chú: Hoãn"]);
  });

  it("says nothing about others if its row is hidden", async () => {
    expect(await read([[...header, "Ghi chú"], an, [...hoa, refused]], { hiddenRow: 3 })).toEqual([""]);
  });
});

it.each([
  ["a star beside its number", ["3*", "Lê Ba", "HTX Sen Vàng", "Thủ quỹ"], "3*"],
  ["no mark but a full-width number", ["３", "Lê Ba", "HTX Sen Vàng", "Thủ quỹ"], ""],
  ["brackets in its post", [3, "Lê Ba", "HTX Sen Vàng", "Thủ quỹ (đã nghỉ)"], "Thủ quỹ (đã nghỉ)"],
])("reads the remark of a row with %s", async (_, row, remark) => {
  expect(await read([header, an, row])).toEqual(["", remark]);
});

describe("a comment", () => {
  const thread = "[Threaded comment]\n\nLearn more: https://go.microsoft.com/fwlink/?linkid=870924\n\nComment:\n    ";

  it.each<[string, Extras, string[]]>([
    ["on a name", { comments: { B3: refused } }, ["", refused]],
    ["after its author's name", { comments: { D2: `Lan:\n${refused}` } }, [refused, ""]],
    ["in a thread", { comments: { B2: thread + refused } }, [refused, ""]],
    ["that agrees", { comments: { B1: "Đề nghị", B2: "Lan:\nĐồng ý", B3: `${thread}Đề nghị` } }, ["", ""]],
    ["that disagrees", { comments: { B2: "Không đồng ý" } }, ["Không đồng ý", ""]],
    ["on a merged unit", { comments: { C2: refused }, merges: ["C2:C3"] }, [refused, refused]],
    ["on the header", { comments: { B1: "Tô vàng là loại" } }, ["", "", "[B1: Tô vàng là loại]"]],
    ["on a hidden row", { comments: { B3: refused }, hiddenRow: 3 }, [""]],
  ])("%s", async (_, extras, expected) => {
    expect(await read([header, an, hoa], extras)).toEqual(expected);
  });
});

describe("the text around the rows", () => {
  it.each<[string, unknown[][], string[]]>([
    ["a name without its title", [["Ghi chú: Vũ Thị Hoa để sau"]], ["", "Ghi chú: Vũ Thị Hoa để sau"]],
    ["a name below a bare heading", [["Ghi chú:"], ["Lê An xem lại"]], ["Lê An xem lại", ""]],
    ["no-break spaces", [["Ghi\u00a0chú: Lê\u00a0An xem lại"]], ["Ghi chú: Lê An xem lại", ""]],
    ["a line break in its refusal", [["Lê An không\nđạt"]], ["Lê An không đạt", ""]],
    ["no accents", [["Ghi chu: Le An khong dat"]], ["Ghi chu: Le An khong dat", ""]],
    ["a refusal in its own words", [["Lê An không đưa vào"]], ["Lê An không đưa vào", ""]],
    ["a name and words that no list knows", [["Lê An chuyển sang đợt hai"]], ["Lê An chuyển sang đợt hai", ""]],
    ["a closed unit's number", [["Số 2 đã giải thể"]], ["", "", "[Số 2 đã giải thể]"]],
    ["a longer name", [["* Lê Anh xem lại"]], ["", "", "[* Lê Anh xem lại]"]],
    ["no name", [[null, "(Số 1 không được duyệt)"]], ["", "", "[(Số 1 không được duyệt)]"]],
    ["a proposal's words", [["Ghi chú: Đề nghị tặng giấy khen"]], ["", ""]],
    ["only a row's number", [["Bỏ số 2"]], ["", "", "[Bỏ số 2]"]],
    ["part of a name, among the names", [[null, "Bà Hoa xem xét sau"]], ["", "", "[Bà Hoa xem xét sau]"]],
    ["a bare total", [["Tổng cộng: 2 người"]], ["", ""]],
    ["a total that says more", [["Tổng cộng: 1 người, trừ số 2"]], ["", "", "[Tổng cộng: 1 người, trừ số 2]"]],
    ["signatures", [["Nơi nhận:"], ["- Lưu VT"], [null, "Người lập biểu"], [null, "Lê An"]], ["", ""]],
  ])("a footnote with %s", async (_, below, expected) => {
    expect(await read([header, an, hoa, [], ...below])).toEqual(expected);
  });

  it("gives a unit the footnote that strikes it, and does not call that row skipped", async () => {
    const footnote = "HTX Sen Vàng chuyển sang đợt hai";
    const { rows, notes } = await readListSheet(
      [header.join(";"), "1;HTX Sen Vàng;;", "2;Lê An;HTX Tre Ngà;Kế toán", `${footnote};;;`].join("\n"),
    );
    expect([rows.map(({ remark }) => remark), notes]).toEqual([[footnote, undefined], []]);
  });

  it("gives a unit the footnote that stands in the column of names", async () => {
    const remarks = await read([header, [1, "HTX Sen Vàng"], an, [null, "HTX Sen Vàng đã giải thể"]]);
    expect(remarks).toEqual(["HTX Sen Vàng đã giải thể", ""]);
  });

  it("takes a commended unit's name above its people for no footnote", async () => {
    const [unit] = await read([header, [1, "HTX Sen Vàng"], ["II. HTX Sen Vàng"], an]);
    expect(unit).toBe("");
  });

  it.each([
    ["Không đủ điều kiện", "Không đủ điều kiện"],
    ["Chờ bổ sung", "Chờ bổ sung"],
    ["Cá nhân đề nghị", ""],
    ["Đồng ý", ""],
  ])("the heading %j", async (heading, remark) => {
    expect(await read([header, an, ["II", heading], hoa])).toEqual(["", remark]);
  });

  it.each([
    ["DANH SÁCH ĐỀ NGHỊ TẶNG GIẤY KHEN TẠI HỘI CHỢ OCOP", "Đề nghị", []],
    ["Đề nghị khen thưởng", "Đồng ý", []],
    ["DANH SÁCH KHÔNG ĐỀ NGHỊ", "Bản in", ["[DANH SÁCH KHÔNG ĐỀ NGHỊ]"]],
    ["Danh sách", "Loại", ["[Tên trang tính: Loại]"]],
  ])("the title %j on the tab %j", async (title, tab, footnotes) => {
    expect(await read([[title], header, an], { tab })).toEqual(["", ...footnotes]);
  });
});

describe("a choice", () => {
  const list = (...lines: string[]) => listRemarkChoices(lines.join("\n"), sha256Hex);
  const answerAll = (shown: string[], sent: string[], answer: "drop" | "keep" = "keep") => {
    const form = new URLSearchParams(list(...shown).map((choice) => [choice.field, choice[answer]]));
    return applyRemarkAnswers(sent.join("\r\n"), form, sha256Hex).split("\n");
  };

  it.each([
    ["Ghi chú: Đảng viên", 1],
    [`Ghi chú: ${refused}`, 2],
    ["Ghi chú: khong dat", 2],
    ["Đảng viên · Ghi chú: Loại", 2],
    ["Đạt: để trống", 2],
    ["Đảng viên…", 2],
    ["Ghi chú: Đã giải thể", 2],
    ["Ghi chú: da giai the", 2],
    ["Ghi chú: 0905 123 456, đã nghỉ hưu", 2],
    ["Ghi chú: Đã mất", 2],
  ])("for two lines with %j is asked %i times", (remark, count) => {
    expect(list(`[${remark}] An`, "Ba", `[${remark}] Hoa`)).toHaveLength(count);
  });

  it.each([
    ["Ghi chú: 12/03/1975", "Ghi chú: 1.4.1980", 1],
    ["Ghi chú: ĐT 0905 123 456", "Ghi chú: ĐT 0912345678", 1],
    ["Ghi chú: Sinh năm 1975", "Ghi chú: Mất năm 1975", 2],
    ["Ghi chú: Giải thể 2019", "Ghi chú: Giải thể 2020", 2],
    ["Đạt: 0", "Đạt: 9", 2],
    ["3*", "5*", 2],
  ])("for %j and %j is asked %i times", (one, other, count) => {
    expect(list(`[${one}] An`, `[${other}] Hoa`)).toHaveLength(count);
  });

  it("for one line stands above a shared one, which keeps each line's own remark", () => {
    expect(list("[1975] An", "[Đã giải thể] HTX Sen", "[1980] Hoa").map(({ lines }) => lines)).toEqual([
      [{ remark: "Đã giải thể", line: "HTX Sen" }],
      [
        { remark: "1975", line: "An" },
        { remark: "1980", line: "Hoa" },
      ],
    ]);
  });

  it("drops its lines, and leaves the others their numbers", () => {
    const lines = ["[1975] An", "Ba", "[1980] Hoa"];
    expect(answerAll(lines, lines, "drop")).toEqual(["", "Ba"]);
  });

  it("follows its line to another place, and does not pass to the line that takes its number", () => {
    expect(answerAll(["[Hoãn] An"], ["[Hoãn] Hoa", "[Hoãn] An"])).toEqual(["[Hoãn] Hoa", "An"]);
  });

  it("covers the lines that it showed, and none that she has changed since", () => {
    const sent = ["[Mới] An", "[Mới] Hòa", "[Cũ] Ba"];
    expect(answerAll(["[Mới] An", "[Mới] Hoa", "[Mới] Ba"], sent)).toEqual(["An", "[Mới] Hòa", "[Cũ] Ba"]);
  });

  it("removes a footnote's line", () => {
    expect(answerAll(["An", "[Xem lại số 2]"], ["An", "[Xem lại số 2]"])).toEqual(["An"]);
  });
});
