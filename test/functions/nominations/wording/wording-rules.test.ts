import { describe, expect, it } from "vitest";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { wordAwardee } from "#schemas/rules/decisions/unit-names.rules.ts";
import { wordMerit } from "#schemas/rules/wording/merit-wording.rules.ts";
import { wordNominee } from "#schemas/rules/wording/nominee-wording.rules.ts";
import { formatLocality } from "#schemas/values/province-name.ts";
import { aPerson, aTeam, units } from "./sample-units.ts";

type UnitKey = keyof typeof units;

const word = (unit: UnitKey, post: string) => wordNominee(aPerson(post), units[unit]);

describe("the unit", () => {
  it.each<[UnitKey, string]>([
    ["farm", "Giám đốc Hợp tác xã nông nghiệp và dịch vụ Thuỷ Hoà"],
    ["farm", "Giám đốc HTXNN Thủy Hòa"],
    ["farm", "Kế toán, HTX NN & DV Thủy Hòa"],
    ["farm", "Kế toán HTX Nông nghiệp - Dịch vụ Thủy Hòa"],
    ["farm", "Kế toán (HTX “Thủy Hòa”)"],
    ["farm", "GIÁM ĐỐC HTX THỦY HÒA KIÊM BÍ THƯ CHI BỘ"],
    ["plain", "Giám đốc HTX nông nghiệp Tân Lập"],
    ["plain", "Giám đốc HTX Tân Lập, xã Tân Lập kiêm Bí thư Chi bộ"],
    ["plain", "Giám đốc HTX Tân Lập, xã viên"],
    ["fund", "Giám đốc QTDND Bồng Sơn"],
    ["fund", "Giám đốc Qũy TDND phường Bồng Sơn"],
    ["fund", "Giám đốc Quỹ Bồng Sơn"],
    ["union", "Tổng Giám đốc LHHTX Cao Nguyên"],
    ["alliance", "Phó Chủ tịch Liên minh HTX tỉnh Gia Lai"],
    ["alliance", "Phó Chủ tịch LMHTX Gia Lai"],
    ["city", "Phó Chủ tịch Liên minh HTX TP.HCM"],
    ["city", "Phó Chủ tịch Liên minh Hợp tác xã TPHCM"],
  ])("is not added to a post that names it: %s, %s", (unit, post) => {
    expect(word(unit, post)).toMatchObject({ position: post, workplace: undefined });
    expect(word(unit, post.normalize("NFD"))).toEqual(word(unit, post));
  });

  it.each<[UnitKey, string]>([
    ["farm", "Giám đốc HTX vận tải Thủy Hòa"],
    ["farm", "Giám đốc HTX Thủy Hòa 2"],
    ["farm", "Tổ trưởng THT Thủy Hòa"],
    ["farm", "Ủy viên Ban chấp hành Liên minh HTX"],
    ["farm", "Đại biểu HĐND tỉnh Gia Lai"],
    ["plain", "Giám đốc HTX kiêm Trưởng thôn Tân Lập"],
    ["plain", "Giám đốc HTX - Bí thư Chi bộ Tân Lập"],
    ["fund", "Chủ tịch Quỹ khuyến học Bồng Sơn"],
    ["fund", "Cán bộ ngân quỹ"],
    ["fund", "Cán bộ theo dõi sử dụng quỹ"],
    ["fund", "THỦ QUỸ"],
    ["fund", "Kế toán - Thủ Quỹ"],
    ["alliance", "Chuyên viên Phòng Hỗ trợ HTX"],
    ["alliance", "Tỉnh Ủy Viên, Chủ Tịch"],
    ["alliance", "Chủ tịch Liên minh HTX tỉnh, Đại biểu HĐND tỉnh Gia Lai"],
  ])("is added to a post that stays whole: %s, %s", (unit, post) => {
    expect(word(unit, post)).toMatchObject({ position: post, workplace: units[unit].name });
  });

  it.each<[UnitKey, string, boolean]>([
    ["farm", "Tổ sản xuất số 2", true],
    ["farm", "Quỹ khuyến học", true],
    ["farm", "Ban kiểm soát HTX", true],
    ["farm", "Tổ sơ chế HTX Thủy Hòa, xã Ia Băng", false],
    ["farm", "THT trồng rau Làng Mới", false],
    ["farm", units.farm.name, false],
    ["alliance", "Văn phòng", true],
    ["alliance", "Hợp tác xã rau Làng Mới", false],
    ["alliance", "Sở Công Thương tỉnh Gia Lai", false],
  ])("of %s stands beside the collective %s: %s", (unit, name, isAdded) => {
    const workplace = isAdded ? units[unit].name : undefined;
    expect(wordNominee(aTeam(name), units[unit])).toEqual({ name, workplace });
  });

  it.each<[UnitKey, string]>([
    ["alliance", "Giám đốc Sở Tài chính tỉnh Gia Lai"],
    ["alliance", "Bí thư Tỉnh đoàn Gia Lai"],
    ["alliance", "Giám đốc HTX Làng Mới, xã Ea Kar, tỉnh Đắk Lắk"],
    ["alliance", "Nguyên Chủ tịch Liên minh HTX tỉnh Bình Định"],
    ["alliance", "Giám đốc Công ty Sao Mai, TP. Đà Nẵng"],
    ["city", "Phó Chủ tịch UBND TP. HCM"],
  ])("is not added to an outsider: %s, %s", (unit, post) => {
    expect(word(unit, post)).toMatchObject({ position: post, workplace: undefined });
  });
});

describe("a post", () => {
  it.each<[UnitKey, string, string]>([
    ["farm", " kế  toán ;", "Kế toán"],
    ["farm", "Giám đốc hợp tác xã.", "Giám đốc"],
    ["farm", "Giám đốc HTX nông nghiệp", "Giám đốc"],
    ["farm", "Lái xe - HTXNN", "Lái xe"],
    ["farm", "Lái xe ( HTX )", "Lái xe"],
    ["farm", "Giám đốc HTX, xã Ia Băng, tỉnh Gia Lai", "Giám đốc"],
    ["fund", "Giám đốc Quỹ", "Giám đốc"],
    ["fund", "Cán bộ tín dụng Quỹ", "Cán bộ tín dụng"],
    ["fund", "Thủ quỹ Quỹ TDND", "Thủ quỹ"],
    ["alliance", "Phó Chủ tịch Liên minh HTX tỉnh", "Phó Chủ tịch"],
    ["alliance", "Phó Chủ tịch Liên minh HTX, tỉnh Gia Lai", "Phó Chủ tịch"],
    ["city", "Phó Chủ tịch Liên minh HTX TP.", "Phó Chủ tịch"],
  ])("loses its punctuation and a begun name, and gets the unit: %s, %s", (unit, post, position) => {
    expect(word(unit, post)).toMatchObject({ position, workplace: units[unit].name });
  });

  it.each([
    ["Kế toán của HTX", "Kế toán của HTX Tân Lập"],
    ["Giám đốc HTX, HTX Tân Lập", "Giám đốc, HTX Tân Lập"],
    ["Giám đốc HTX Tân Lập, Hợp tác xã Tân Lập", "Giám đốc HTX Tân Lập"],
    ["Giám đốc (HTX Tân Lập, xã Tân Lập)", "Giám đốc (HTX Tân Lập)"],
  ])("names the unit once: %s", (post, position) => {
    expect(word("plain", post)).toMatchObject({ position, workplace: undefined });
  });

  it.each([
    ["HTX Cà phê Tân Lập - Gia Lai", "Kế toán của HTX", "Kế toán của HTX Cà phê Tân Lập - Gia Lai"],
    ["HTX Tân Lập, Gia Lai", "Kế toán HTX Tân Lập, Gia Lai, xã Tân Lập", "Kế toán HTX Tân Lập, Gia Lai"],
    ["HTX Tân Lập (Gia Lai)", "Giám đốc HTX (HTX Tân Lập (Gia Lai))", "Giám đốc, HTX Tân Lập (Gia Lai)"],
  ])("keeps the ending of the name %s: %s", (name, post, position) => {
    expect(wordNominee(aPerson(post), { ...units.plain, name })).toMatchObject({ position, workplace: undefined });
  });

  it("completes an alliance's name that ends like an address, where its officer would pass for an outsider", () => {
    const name = "Liên minh HTX - tỉnh Gia Lai";
    const { position } = wordNominee(aPerson("Đại biểu HĐND tỉnh Gia Lai, Chủ tịch LMHTX"), {
      ...units.alliance,
      name,
    });
    expect(position).toBe(`Đại biểu HĐND tỉnh Gia Lai, Chủ tịch ${name}`);
  });

  it.each([
    ", xã Ia Băng, tỉnh Gia Lai.",
    " xã Ia Băng huyện Chư Prông tỉnh Gia Lai",
    " - Ia Băng - Gia Lai",
    " (TP. Quy Nhơn)",
    " , thôn 3 , huyện phù cát , tỉnh Bình Định",
    ", P. Hội Thương, T.P Pleiku",
  ])("gives up the address after the unit: %s", (address) => {
    expect(word("farm", `Giám đốc HTX Thủy Hòa${address}`).position).toBe("Giám đốc HTX Thủy Hòa");
  });

  it.each([
    "Giám đốc Chi nhánh HTX Thủy Hòa, TP. Quy Nhơn",
    "Trưởng cửa hàng HTX Thủy Hòa (phường An Khê)",
    "Nhân viên HTX Thủy Hòa tại xã Kon Gang",
    "Nhân viên HTX Thủy Hòa, TP. Hồ Chí Minh",
    "Thành viên HTX Thủy Hòa, Xã Đội Trưởng",
  ])("keeps what is not the unit's address: %s", (post) => {
    expect(word("farm", post).position).toBe(post);
  });

  it("keeps the address of a marked namesake", () => {
    const post = "Thành viên HTX Thủy Hòa, thôn 3";
    expect(wordNominee({ ...aPerson(post), namesake: post }, units.farm).position).toBe(post);
  });
});

describe("a renamed unit", () => {
  const name = "Hợp tác xã Vận tải Hưng Thịnh";
  const formerName = "Hợp tác xã Dịch vụ Vận tải An Phú";
  const unit = { ...units.plain, name, calledBefore: [formerName] };

  it.each([
    ["Phó Giám đốc HTX Vận tải An Phú", `Phó Giám đốc ${name}`],
    ["Kế toán HTX “An Phú”, xã Tân Lập", `Kế toán ${name}`],
    ["Giám đốc HTX DV An Phú kiêm Bí thư Chi bộ", `Giám đốc ${name} kiêm Bí thư Chi bộ`],
    [`Lái xe HTX An Phú, ${formerName}`, `Lái xe ${name}`],
  ])("stands once, under its new name, in %s", (post, position) => {
    expect(wordNominee(aPerson(post), unit)).toMatchObject({ position, workplace: undefined });
  });

  it("stands once, under its new name, in a team's", () => {
    expect(wordNominee(aTeam("Đội xe HTX Vận tải An Phú"), unit)).toEqual({ name: `Đội xe ${name}` });
  });

  it.each([
    "Giám đốc HTX An Phú 2",
    "Thành viên HTX chăn nuôi An Phú",
    "Giám đốc HTX dịch vụ vận tải và đại biểu xã An Phú",
    "Giám đốc HTX An Phú (nay là HTX Hưng Thịnh)",
  ])("changes no word of %s", (post) => {
    expect(wordNominee(aPerson(post), unit).position).toBe(post);
  });

  it("keeps a short name that fits its new name too", () => {
    const post = "Giám đốc HTX An Phú";
    expect(wordNominee(aPerson(post), { ...unit, name: "HTX Thương mại An Phú" }).position).toBe(post);
  });
});

it.each<[UnitKey, string, string]>([
  ["alliance", "Phó Chủ tịch UBND tỉnh", "Phó Chủ tịch UBND tỉnh Gia Lai"],
  ["city", "Phó Chủ tịch UBND TP.", "Phó Chủ tịch UBND TP Hồ Chí Minh"],
  ["alliance", "Chủ tịch UBND thành phố", "Chủ tịch UBND thành phố, tỉnh Gia Lai"],
  ["alliance", "Giám đốc Sở Công Thương", "Giám đốc Sở Công Thương, tỉnh Gia Lai"],
  ["alliance", "Bí thư Đoàn tỉnh Gia Lai, đại biểu HĐND tỉnh", "Bí thư Đoàn tỉnh Gia Lai, đại biểu HĐND tỉnh"],
])("names the province once where the desk leaves out the %s: %s", (key, post, printed) => {
  const unit = units[key];
  const reworded = { at: "2026-10-01T02:00:00.000Z", by: [{ kind: "system" as const }], omitsAlliance: true as const };
  const typed = { nominationId: "n", nominee: aPerson(post), organisationName: unit.name, province: unit.province };
  const localities = { [unit.province]: formatLocality(unit) };

  const [line] = formatAwardeeLines({ awardees: [wordAwardee({ ...typed, reworded }, unit)], localities }, []);
  expect([line?.kind, line?.place].filter(Boolean).join(", ")).toBe(printed);
});

it.each([
  ["trần thị thuý hoà", "Trần Thị Thuý Hoà"],
  ["ĐỖ VĂN ƯỚC".normalize("NFD"), "Đỗ Văn Ước"],
  ["Ksor H'bia", "Ksor H'bia"],
  ["Pieter van Dam", "Pieter van Dam"],
  ["Lê văn Ba (B)", "Lê văn Ba (B)"],
])("prints the name %s as %s", (typed, printed) => {
  expect(wordNominee(aPerson("Kế toán", typed), units.farm).name).toBe(printed);
});

it("begins a team with a capital", () => {
  expect(wordNominee(aTeam("đội xe số 2"), units.farm).name).toBe("Đội xe số 2");
});

describe("a merit", () => {
  it.each([
    "- có sáng kiến./",
    "+Có sáng kiến./.",
    "• Có sáng kiến;",
    "1. Có sáng kiến",
    "A) Có sáng kiến",
    "2/ Có sáng kiến",
    '"Có sáng kiến."',
    "– “Có sáng kiến”./.",
  ])("loses the marks of %s", (typed) => {
    expect(wordMerit(typed)).toBe("Có sáng kiến");
  });

  it("keeps the inner pair of quotation marks", () => {
    expect(wordMerit("“Đạt danh hiệu “Dân vận khéo””")).toBe("Đạt danh hiệu “Dân vận khéo”");
  });

  it.each([
    "5 năm liền có lãi",
    "1.200 tấn lúa",
    "2/3 số hộ thoát nghèo",
    "-5% chi phí",
    "“Giỏi” và “Đảm”",
    '"Giỏi" và "Đảm"',
    "Đạt “Dân vận khéo”",
    "-",
  ])("stays as %s", (typed) => {
    expect(wordMerit(typed)).toBe(typed);
  });
});
