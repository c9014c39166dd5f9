import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { WordedUnit } from "#schemas/rules/wording/nominee-wording.rules.ts";

const aUnit = (kind: WordedUnit["kind"], name: string, place?: string, province = "Gia Lai"): WordedUnit => ({
  kind,
  name,
  place,
  province,
});

export const units = {
  farm: aUnit("cooperative", "HTX Nông nghiệp và Dịch vụ Thủy Hòa", "xã Ia Băng, tỉnh Gia Lai"),
  plain: aUnit("cooperative", "HTX Tân Lập", "xã Tân Lập"),
  fund: aUnit("credit-fund", "Quỹ tín dụng nhân dân Bồng Sơn", "phường Bồng Sơn, tỉnh Gia Lai"),
  union: aUnit("cooperative-union", "Liên hiệp Hợp tác xã Cà phê Cao Nguyên", "phường Pleiku"),
  alliance: aUnit("provincial-alliance", "Liên minh HTX tỉnh Gia Lai"),
  city: aUnit("provincial-alliance", "Liên minh HTX thành phố Hồ Chí Minh", undefined, "TP. Hồ Chí Minh"),
};

export const aPerson = (position: string, name = "Lê Văn Ba"): Nominee => ({
  kind: "individual",
  name,
  position,
  organisationId: "u",
});

export const aTeam = (name: string): Nominee => ({ kind: "collective", name, organisationId: "u" });
