import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { createUnitFinder } from "#functions/submissions/awardee-rows/find-units.rules.ts";
import { checkListRows } from "#functions/submissions/by-list/check-list.rules.ts";
import { formatListLines, parseListLines } from "#functions/submissions/by-list/list-lines.rules.ts";
import { answerListQuestions, askAboutUnits } from "#functions/submissions/by-list/list-questions.rules.ts";
import type { ListRow } from "#functions/submissions/by-list/list-sheet.rules.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { isTeamName } from "#schemas/rules/team-name.rules.ts";
import { readListSheet } from "./upload-list.ts";

const aUnit = (id: string, name: string, more = {}) =>
  Organisation.parse({ id, name, kind: "cooperative", province: "Kon Tum", from: "2010-01-01", ...more });
const alliance = aUnit("lm", "Liên minh HTX tỉnh Kon Tum", { kind: "provincial-alliance" });
const units = [
  alliance,
  aUnit("sen", "HTX nông nghiệp Hương Sen", { calledBefore: ["HTX Sen Vàng"] }),
  aUnit("mo", "HTX chè Suối Mơ"),
  aUnit("da", "HTX nông nghiệp Suối Đá"),
  aUnit("quy", "Quỹ tín dụng nhân dân Trà Bá"),
  aUnit("phu-1", "HTX Đồng Phú"),
  aUnit("phu-2", "HTX Đồng Phú"),
];
const findUnits = createUnitFinder(alliance, units);
const context = { alliance, units, findUnits, answers: new URLSearchParams(), sha256: sha256Hex };

const parse = (lines: string) => parseListLines(lines, findUnits, String);

async function readSheet(...lines: string[]): Promise<readonly ListRow[]> {
  const csv = lines.map((line) => `"${line.replaceAll("|", '";"')}"`).join("\n");
  return (await readListSheet(csv)).rows;
}

/** Gives `unit|name|post|merit` for each nominee, with `@` before a person and `*` for an outsider, or the problems. */
function summarise(rows: readonly ListRow[]): string[] {
  const { listed, problems } = checkListRows(rows, context);
  if (problems.length > 0) return problems.map(({ problem }) => problem);
  return listed.map(({ nominee: { kind, name, organisationId, position, salutation }, merit, isOutsider }) => {
    const person = kind === "individual" ? `${salutation ?? ""}@` : "";
    return [isOutsider ? "*" : organisationId, person + name, position, merit].filter(Boolean).join("|");
  });
}

/** Rows come back as lines after any question or error, and must mean the same then. */
function read(rows: readonly ListRow[]): string[] {
  const summary = summarise(rows);
  expect(summarise(parse(formatListLines(rows, findUnits)))).toEqual(summary);
  return summary;
}

function answer(rows: readonly ListRow[], ...values: string[]): readonly ListRow[] {
  const fields = askAboutUnits(rows, context).map(({ field }, index) => [field, values[index] ?? ""]);
  return answerListQuestions(rows, { ...context, answers: new URLSearchParams(fields) }, String);
}

const listChoices = (rows: readonly ListRow[]) =>
  askAboutUnits(rows, context).map(({ name, choices, outsiders }) =>
    [`${name}:`, ...choices.map(({ id }) => id), ...outsiders.map(({ label }) => label)].join(" "),
  );

const readRow = (row: string) => readSheet("STT|Họ và tên|Đơn vị|Chức vụ|Thành tích", `1|${row}`);
const sen = "sen|HTX nông nghiệp Hương Sen";

describe("a sheet's row", () => {
  it.each([
    ["HTX NN Hương Sen||xã An Lạc|", sen],
    ["HTX NN Hương Sen|xã An Lạc||", sen],
    ["HTX NN Hương Sen|An Lạc|Chư Sê|", sen],
    ["HTX NN Hương Sen||An Lạc|Tăng lãi; giảm phí", `${sen}|Tăng lãi; giảm phí`],
    ["HTX Sen Vàng|Liên minh HTX tỉnh||HTX dẫn đầu", `${sen}|HTX dẫn đầu`],
    ["Cán bộ và thành viên|HTX NN Hương Sen||", sen],
    ["Tập thể||HTX NN Hương Sen|", sen],
    ["Toàn thể cán bộ, thành viên HTX NN Hương Sen|||", sen],
    ["Tổ sản xuất số 1||HTX NN Hương Sen|Tốt", "sen|Tổ sản xuất số 1|Tốt"],
    ["Tổ 2 - HTX NN Hương Sen||xã An Lạc|", "sen|Tổ 2"],
    ["HTX Sen Vàng - Tổ đóng gói|||", "sen|Tổ đóng gói"],
    ["Ban Phong trào|Liên minh HTX tỉnh||", "lm|Ban Phong trào"],
    ["Tập thể HTX|HTX Sen Vàng||", sen],
    ["Va Thị Mai||Kế toán/HTX Sen Vàng, thôn 3, xã An Lạc|", "sen|@Va Thị Mai|Kế toán"],
    ["Ông (Bà) Lê An|HTX Sen Vàng|Kế toán|", "sen|@Lê An|Kế toán"],
    ["Hội đồng quản trị|HTX NN Hương Sen||", "sen|Hội đồng quản trị"],
    ["Văn phòng Liên minh HTX tỉnh|||Tốt", "lm|Văn phòng|Tốt"],
    ["Lê Văn An - Giám đốc HTX NN Hương Sen|||Tốt", "sen|@Lê Văn An|Giám đốc|Tốt"],
    ["Lê Văn An (Giám đốc)|HTX NN Hương Sen||", "sen|@Lê Văn An|Giám đốc"],
    ["Bà Vũ Thị Mơ\nKế toán, Liên minh HTX tỉnh|||", "lm|Bà@Vũ Thị Mơ|Kế toán"],
    ["Vũ Thị\nThu Hà|HTX NN Hương Sen|Kế toán|", "sen|@Vũ Thị Thu Hà|Kế toán"],
    ["Lê An|Giám đốc HTX NN Hương Sen||Tốt", "sen|@Lê An|Giám đốc|Tốt"],
    ["Lê An|xã An Lạc|Giám đốc HTX NN Hương Sen|", "sen|@Lê An|Giám đốc"],
    ["Lê An|HTX NN Hương Sen|Ủy viên BCH Liên minh HTX tỉnh|", "sen|@Lê An|Ủy viên BCH Liên minh HTX tỉnh"],
    ["Lê An||Giám đốc HTX Sen Vàng, Ủy viên Liên minh HTX tỉnh|", "sen|@Lê An|Giám đốc, Ủy viên Liên minh HTX tỉnh"],
    ["Lê An||Giám đốc HTX Sen Vàng kiêm Kế toán|", "sen|@Lê An|Giám đốc kiêm Kế toán"],
    ["Lê An||Giám đốc Quỹ Hỗ trợ HTX, Liên minh HTX tỉnh|", "lm|@Lê An|Giám đốc Quỹ Hỗ trợ HTX"],
    ["Lê An|Phòng Kế hoạch, Liên minh HTX tỉnh|Chuyên viên|", "lm|@Lê An|Chuyên viên, Phòng Kế hoạch"],
    ["Quý Thị Lan||Thủ quỹ Quỹ TDND Trà Bá|", "quy|@Quý Thị Lan|Thủ quỹ"],
    ["Ông Thân Đức Hải|HTX Sen Vàng|Giám đốc|", "sen|Ông@Thân Đức Hải|Giám đốc"],
    ["Ông Rơ Mah Cường, Giám đốc|HTX Sen Vàng||", "sen|Ông@Rơ Mah Cường|Giám đốc"],
    ["Ông Thị Kim Lan|HTX Sen Vàng|Kế toán|", "sen|@Ông Thị Kim Lan|Kế toán"],
    ["Lê An|ca nhan ngoai danh ba|Chủ tịch UBND xã An Lạc|Tốt", "*|@Lê An|Chủ tịch UBND xã An Lạc|Tốt"],
    ["Hội Nông dân|Tập thể ngoài danh bạ|xã An Lạc|", "*|Hội Nông dân, xã An Lạc"],
    ["Đội xe số 2||Thuộc HTX Sen Vàng|", "sen|Đội xe số 2"],
    ["Phòng giao dịch Chư Á|Quỹ TDND Trà Bá||", "quy|Phòng giao dịch Chư Á"],
    ["Ông Lê Văn An.||Kế toán HTX Sen Vàng;|", "sen|Ông@Lê Văn An|Kế toán"],
  ])("%j is read, also as a line", async (row, expected) => {
    expect(read(await readRow(row))).toEqual([expected]);
  });

  it.each([
    ["Liên minh HTX tỉnh|||", "own-alliance"],
    ["Tổ 1|HTX Sen Vàng|Dẫn đầu|", "collective-post"],
    ["HTX Sen Vàng|Lê Văn An|Giám đốc|", "collective-post"],
    ["HTX Sen Vàng|||thôn 3, xã An Lạc", "not-a-merit"],
    ["Lê An|nt|Kế toán|", "ditto"],
    ["HTX Sen Vàng|||Như trên", "ditto"],
    ["HTX Sen Vàng|Tập thể ngoài danh bạ||", "not-an-outsider"],
    ["Lê An|Giám đốc HTX Sen Vàng|Dẫn đầu|", "two-posts"],
    ["Lê An|HTX Sen Vàng|xã An Lạc|", "no-position"],
    ["Lê An|HTX Sen Vàng|Giám đốc HTX chè Suối Mơ|", "two-units"],
    ["Lê An||Giám đốc HTX Bến Cũ, Ủy viên Liên minh HTX tỉnh|", "unknown-unit"],
    ["Lê An||Giám đốc HTX Bến Cũ thuộc Liên minh HTX tỉnh|", "unknown-unit"],
    ["Lê Văn An\nLê Văn Ba|HTX Sen Vàng|Kế toán|", "not-a-name"],
    ["Hộ ông Lê An|HTX Sen Vàng|Thành viên|", "not-a-name"],
    ["Thành viên|HTX Sen Vàng||", "not-a-name"],
  ])("%j is refused, also as a line", async (row, problem) => {
    expect(read(await readRow(row))).toEqual([problem]);
  });
});

it.each([
  ["HTX Sen Vàng; HTX dẫn đầu", `${sen}|HTX dẫn đầu`],
  ["HTX Sen Vàng; Quy mô lớn; tăng lãi", `${sen}|Quy mô lớn; tăng lãi`],
  ["HTX Sen Vàng; Xã viên tăng gấp đôi", `${sen}|Xã viên tăng gấp đôi`],
  ["HTX Sen Vàng\tXã An Lạc", "not-a-merit"],
  ["HTX Sen Vàng; P. Hội Thương; Tăng lãi", "not-a-merit"],
  ["HTX Sen Vàng\tAn Lạc\tTăng lãi", "not-a-merit"],
  ["HTX Sen Vàng; An Lạc, Chư Sê", "not-a-merit"],
  ["Lê An\tHTX Sen Vàng\tKế toán\tTốt\t500.000", "not-a-merit"],
  ["HTX Sen Vàng; HOÀN THÀNH TỐT", `${sen}|HOÀN THÀNH TỐT`],
  ["Lê An; HTX Sen Vàng; Kế toán.", "sen|@Lê An|Kế toán"],
  ["Tổ 1; HTX Sen Vàng", "sen|Tổ 1"],
  ["Lê An; Giám đốc HTX Sen Vàng", "sen|@Lê An|Giám đốc"],
  ["Lê An; Giám đốc; HTX Sen Vàng; Tốt", "sen|@Lê An|Giám đốc|Tốt"],
  ["Báo Kon Tum; Tập thể ngoài danh bạ; Đưa tin tốt", "*|Báo Kon Tum|Đưa tin tốt"],
])("reads the typed line %j", (line, expected) => {
  expect(read(parse(line))).toEqual([expected]);
});

it.each([
  [["Bà Lê Thị Mận", "Ông Lê Văn An"], "Ông@Ksor Nham"],
  [["Bà Lê Thị Mận", "Lê Văn An"], "@Ông Ksor Nham"],
  [[], "@Ông Ksor Nham"],
])("beside %j, Ông Ksor Nham is %s", (others, expected) => {
  const lines = ["Ông Ksor Nham", ...others].map((name) => `${name}; sen; Thành viên`);
  expect(read(parse(lines.join("\n")))[0]).toBe(`sen|${expected}|Thành viên`);
});

it("reads a sheet's ditto mark as the cell above it", async () => {
  const rows = await readSheet(
    "Họ và tên|Đơn vị|Chức vụ|Thành tích",
    "Lê An|HTX Sen Vàng|Kế toán|Tốt",
    "Lê Ba|nt|Thủ kho|-nt-",
  );
  expect(read(rows)).toEqual(["sen|@Lê An|Kế toán|Tốt", "sen|@Lê Ba|Thủ kho|Tốt"]);
});

describe("an unknown unit", () => {
  it("is asked about once, and the answers complete an office's usual sheet", async () => {
    const rows = await readSheet(
      "STT|Tên tập thể/cá nhân/hộ gia đình|Chức vụ, đơn vị công tác",
      "I|Tập thể|",
      "1|HTX NN Hương Sen|xã An Lạc",
      "2|HTX Suối Mơ|xã Ia Ka",
      "II|Cá nhân|",
      "1|Bà Lê Thị Quý|Thủ quỹ Hợp tác xã Suối Mơ",
      "2|Bà Trần Thị Hoa|Chủ tịch UBND xã An Lạc",
    );
    const lines = parse(formatListLines(rows, findUnits));
    expect(listChoices(rows)).toEqual(["HTX Suối Mơ: mo da both", "UBND xã An Lạc: individual"]);
    expect(read(answer(lines, "unit:mo", "individual"))).toEqual([
      sen,
      "mo|HTX chè Suối Mơ",
      "mo|Bà@Lê Thị Quý|Thủ quỹ",
      "*|Bà@Trần Thị Hoa|Chủ tịch UBND xã An Lạc",
    ]);
  });

  it.each([
    ["HTX Suối Mơ; Tăng lãi", "unit:mo", "mo|HTX chè Suối Mơ|Tăng lãi"],
    ["Suối Mơ; Tăng lãi", "unit:mo", "mo|HTX chè Suối Mơ|Tăng lãi"],
    ["Tập thể HTX Suối Mơ", "unit:mo", "mo|HTX chè Suối Mơ"],
    ["Tổ 1 - HTX Suối Mơ; Tốt", "unit:mo", "mo|Tổ 1|Tốt"],
    ["Lê An, Giám đốc HTX Suối Mơ; Tốt", "unit:mo", "mo|@Lê An|Giám đốc|Tốt"],
    ["Lê An; HTX Suối Mơ; Giám đốc HTX Suối Mơ", "unit:mo", "mo|@Lê An|Giám đốc"],
    ["Lê An; ; Giám đốc Suối Mơ", "unit:mo", "mo|@Lê An|Giám đốc"],
    ["Lê An; ; Giám đốc HTX Suối Mơ kiêm Kế toán", "unit:mo", "mo|@Lê An|Giám đốc kiêm Kế toán"],
    ["Lê An; ; Giám đốc HTX Đồng Phú", "unit:phu-2", "phu-2|@Lê An|Giám đốc"],
    ["Lê An; ; Kế toán Liên minh", "unit:lm", "lm|@Lê An|Kế toán"],
    ["Lê An; Công ty An Phát; Giám đốc; Tốt", "individual", "*|@Lê An|Giám đốc, Công ty An Phát|Tốt"],
    ["Lê An; ; Phóng viên Báo Kon Tum", "individual", "*|@Lê An|Phóng viên Báo Kon Tum"],
    ["Lê An - Chủ tịch UBND xã An Lạc; Tốt", "individual", "*|@Lê An|Chủ tịch UBND xã An Lạc|Tốt"],
    ["Công ty An Phát; xã An Lạc; ; Tốt", "collective", "*|Công ty An Phát, xã An Lạc|Tốt"],
    ["Phòng Văn hóa - Xã hội; ; xã An Lạc;", "collective", "*|Phòng Văn hóa - Xã hội, xã An Lạc"],
    ["Lê An; Chủ tịch UBND xã An Lạc; Có nhiều đóng góp", "individual", "two-posts"],
    ["Lê An; Chủ tịch; UBND xã An Lạc", "individual", "*|@Lê An|Chủ tịch, UBND xã An Lạc"],
    ["Lê An; ; Công chức xã Suối Mơ", "unit:mo", "no-unit"],
    ["Lê An; ; Công chức xã Suối Mơ", "individual", "*|@Lê An|Công chức xã Suối Mơ"],
    ["Báo Kon Tum; Đã hỗ trợ HTX Sen Vàng", "collective", "*|Báo Kon Tum|Đã hỗ trợ HTX Sen Vàng"],
    ["Phòng Kinh tế; UBND xã An Lạc", "collective", "*|Phòng Kinh tế, UBND xã An Lạc"],
    ["Liên minh HTX tỉnh Gia Lai", "collective", "*|Liên minh HTX tỉnh Gia Lai"],
    ["HTX Suối Mơ", "unit:sen", "unknown-unit"],
    ["HTX Suối Mơ", "individual", "unknown-unit"],
    ["HTX Suối Mơ - Tổ đóng gói", "unit:mo", "mo|Tổ đóng gói"],
    ["HTX Suối Mơ, HTX Suối Đá", "unit:mo", "unknown-unit"],
    ["Lê An; xã Suối Mơ; Nông dân", "individual", "*|@Lê An|Nông dân, xã Suối Mơ"],
  ])("in %j, answered with %s, gives %s", (line, value, expected) => {
    expect(read(answer(parse(line), value))).toEqual([expected]);
  });

  it("has a question for each address that its rows give", () => {
    const rows = parse("HTX Đồng Phú; xã An Lạc; ;\nHTX Đồng Phú; xã Ia Ka; ;");
    expect(read(answer(rows, "unit:phu-2", "unit:phu-1"))).toEqual(["phu-2|HTX Đồng Phú", "phu-1|HTX Đồng Phú"]);
  });

  it("is offered no unit that shares only its kind and trade", () => {
    expect(listChoices(parse("HTX nông nghiệp Bến Cũ"))).toEqual(["HTX nông nghiệp Bến Cũ: collective"]);
  });

  it("may be an outside company with its director", () => {
    const rows = parse("Công ty An Phát\nLê An; ; Giám đốc Công ty An Phát");
    expect(read(answer(rows, "individual"))).toEqual(["*|Công ty An Phát", "*|@Lê An|Giám đốc Công ty An Phát"]);
  });
});

it("never takes an outsider for the alliance's officer of her name", () => {
  const rows = parse("Lê An; Cá nhân ngoài danh bạ; Chủ tịch UBND xã An Lạc\nLê An; lm; Kế toán");
  const { listed } = checkListRows(rows, context, [{ name: "Lê An", organisationId: "lm" }]);
  expect(listed.map(({ nominee }) => nominee.namesake)).toEqual(["Chủ tịch UBND xã An Lạc", undefined]);
});

it.each([
  ["Liên minh HTX tỉnh Gia Lai", true],
  ["Liên minh Hợp tác xã tỉnh", false],
  ["LM HTX Kon Tum", false],
])("keeps an award of %s apart from the alliance's own: %s", (name, isApart) => {
  expect(isTeamName(name, [alliance.name])).toBe(isApart);
});
