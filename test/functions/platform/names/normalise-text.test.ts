import { describe, expect, it } from "vitest";
import { Line } from "#schemas/primitives.ts";
import { selectNomineeAwards } from "#schemas/rules/award-history.rules.ts";
import { convertLegacyFont, detectLegacyFont } from "#schemas/values/legacy-fonts.ts";
import {
  idForName,
  isSameName,
  normaliseForSearch,
  normaliseRegistrationNumber,
} from "#schemas/values/normalise-text.ts";

describe("names", () => {
  it.each([
    ["Tô Thị Thúy", "Tô Thị Thuý"],
    ["Lê Hòa", "LÊ  HOÀ "],
    ["Lê Thị Khỏe", "Lê Thị Khoẻ".normalize("NFD")],
    ["Đàm Văn Đô", "Ðàm Văn Ðô"],
    ["H’Yến Niê", "H'Yến Niê"],
    ["H' Nhung", "H`Nhung"],
    ["H´Nhung", "H Nhung"],
    ["Y Ngŏ", "Y Ngǒ"],
    ["Trần Hoa", "Trần \u041d\u043e\u0430"],
    ["Tô Thị Lan", "Bà Tô Thị Lan"],
    ["Lê Văn An", "Ông: PGS.TS. Lê Văn An"],
    ["Lê Văn An", "Đ/c Lê Văn An"],
    ["Ông Văn Tùng", "Ông Ông Văn Tùng"],
    ["Nguyễn Thị Hồng Đào", "NguyÔn ThÞ Hång §µo"],
  ])("takes %s and %s as one name", (name, other) => {
    expect(isSameName(name, other)).toBe(true);
  });

  it.each([
    ["Tô Thị Thúy", "Tô Thị Thùy"],
    ["Tô Thị Thúy", "Tô Thị Thuy"],
    ["Lê Văn Dũng", "Lê Văn Đũng"],
    ["Ông Văn Tùng", "Văn Tùng"],
    ["Y Ñan", "Y Nañ"],
    ["李小梅", "李小海"],
    ["សុខា", "សុខ"],
  ])("keeps %s and %s apart", (name, other) => {
    expect(isSameName(name, other)).toBe(false);
  });

  it("finds an award that was recorded under another spelling", () => {
    const awards = ["Bà Tô Thị Thuý", "Tô Thị Thùy"].map((nominee) => ({
      organisationId: "htx",
      award: "MEDAL_COOP",
      nominee,
      year: 2019,
    }));
    expect(selectNomineeAwards({ kind: "individual", name: "Tô Thị Thúy" }, awards, [])).toEqual([awards[0]]);
  });

  it("searches without accents, apostrophes and look-alikes", () => {
    expect(normaliseForSearch(" H’Ƀăn  Ðắk Lắk")).toBe("h ban dak lak");
  });

  it.each(["0101234567", "101234567", "MST: 0101 234 567", "Mã số thuế 0101-234-567", "mst0101234567"])(
    "reads the registration number %s",
    (number) => {
      expect(normaliseRegistrationNumber(number)).toBe("101234567");
    },
  );
});

describe("legacy fonts", () => {
  it.each([
    ["§Æng Quèc ViÖt", "Đặng Quốc Việt"],
    ["Tæ tr\u00adëng tæ sÊy", "Tổ trưởng tổ sấy"],
    ["VËn ®éng 45 hé trång cµ phª.", "Vận động 45 hộ trồng cà phê."],
    ["NGUYÔN V¡N HïNG", "NGUYỄN VĂN HÙNG"],
    ["NguyÔn ThÞ Hư¬ng", "Nguyễn Thị Hương"],
    ["Vò ThÞ Thư", "Vũ Thị Thư"],
    ["Phan Cưêng", "Phan Cường"],
    ["Lª Ngäc ¸nh", "Lê Ngọc Ánh"],
    ["Nguyeãn Thò Hoàng Ñaøo", "Nguyễn Thị Hồng Đào"],
    ["TRAÀN VAÊN ÑÖÙC", "TRẦN VĂN ĐỨC"],
    ["Giaùm ñoác Hôïp taùc xaõ Vónh Myõ", "Giám đốc Hợp tác xã Vĩnh Mỹ"],
  ])("converts %s", (legacy, unicode) => {
    expect(convertLegacyFont(legacy)).toBe(unicode);
  });

  it.each([
    "Lê Hoà",
    "Tô Vân Hà",
    "Ðào Lê",
    "Y Ñan Niê",
    "Y Blô Mlô",
    "José Müller",
    "Zoë Noël",
    "5 × 3 m², ½ ha, 20 µm · «Sao Mai»®",
  ])("leaves %s alone", (text) => {
    expect(detectLegacyFont(text)).toBeUndefined();
  });

  it.each(["Chư Sê", "Lưu Lâi", "Cư Bön", "Chưa có 5 m² ao cá", "Mưa «Sao Mai»®", "Đơn vị có ThÞ"])(
    "keeps the Unicode text %s, even in a row in TCVN3",
    (text) => {
      expect([convertLegacyFont(text), convertLegacyFont(text, "tcvn3")]).toEqual([text, text]);
    },
  );

  it("converts typed text before its soft hyphens are removed", () => {
    expect(Line.parse(" L\u00adu V¨n §øc ")).toBe("Lưu Văn Đức");
  });

  it("converts an ambiguous text when the font is known", () => {
    expect(convertLegacyFont("Vò Anh", "tcvn3")).toBe("Vũ Anh");
  });
});

describe("an id derived from a name", () => {
  const records = [{ id: "cum-dong-bac", name: "Cụm Đông Bắc" }];

  it.each([
    ["CỤM ĐÔNG BẮC", "cum-dong-bac"],
    ["Cum Dong Bac", "cum-dong-bac"],
    ["Cụm Đồng Bắc", "cum-dong-bac-2"],
    ["Cụm Tây Bắc", "cum-tay-bac"],
    ["…", ""],
  ])("%s is %j", (name, id) => {
    expect(idForName(name, records)).toBe(id);
  });
});
