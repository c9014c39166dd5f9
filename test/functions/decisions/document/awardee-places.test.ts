import { expect, it } from "vitest";
import { formatAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { findAbolishedPlaces } from "#schemas/values/province-name.ts";

it.each([
  ["HTX An Bình", "Kon Tum", "tỉnh Kon Tum"],
  ["HTX An Bình", "Cần Thơ", "thành phố Cần Thơ"],
  ["HTX An Bình", "TP. Hồ Chí Minh", "thành phố Hồ Chí Minh"],
  ["Liên minh HTX thành phố Hồ Chí Minh", "TP. Hồ Chí Minh", undefined],
])("places %s of %s, which has no address, in a decision without localities", (name, province, place) => {
  const nominee = { kind: "collective", name, organisationId: "unit" };
  const [line] = formatAwardeeLines({ awardees: [{ nominee, organisationName: name, province }] }, []);
  expect(line.place).toBe(place);
});

it.each([
  [undefined, "tỉnh Sơn La", "tỉnh Sơn La"],
  ["xã An Lạc", "tỉnh Gia Lai", "xã An Lạc, tỉnh Gia Lai"],
  ["xã An Lạc, Việt Nam.", "tỉnh Gia Lai", "xã An Lạc, tỉnh Gia Lai"],
  ["xã An Lạc - Gia Lai", "tỉnh Gia Lai", "xã An Lạc - Gia Lai"],
  ["xã Ea Kar, Tỉnh Đăk Lăk", "tỉnh Đắk Lắk", "xã Ea Kar, Tỉnh Đăk Lăk"],
  ["phường Sơn La", "tỉnh Sơn La", "phường Sơn La, tỉnh Sơn La"],
  ["TP. Sơn La", "tỉnh Sơn La", "TP. Sơn La, tỉnh Sơn La"],
  ["12 Tỉnh lộ 8", "tỉnh Gia Lai", "12 Tỉnh lộ 8, tỉnh Gia Lai"],
  ["xã Củ Chi, TP.HCM", "Thành phố Hồ Chí Minh", "xã Củ Chi, TP.HCM"],
  ["xã An Lạc, tỉnh Đồng Nai", "thành phố Đồng Nai", "xã An Lạc, thành phố Đồng Nai"],
  ["tỉnh Kon Tum", "tỉnh Quảng Ngãi", "tỉnh Kon Tum (nay thuộc tỉnh Quảng Ngãi)"],
])("prints the address %s of %s as %s", (place, locality, printed) => {
  const nominee = { kind: "collective", name: "HTX Mận Sơn La", organisationId: "unit" };
  const awardees = [{ nominee, organisationName: nominee.name, province: "key" }];
  const units = [{ id: "unit", name: nominee.name, place }];
  expect(formatAwardeeLines({ awardees, localities: { key: locality } }, units)[0].place).toBe(printed);
  expect(formatAwardeeLines({ awardees }, units)[0].place).toBe(place ?? "tỉnh key");
});

const localities = {
  day: "2026-12-28",
  current: ["tỉnh Lâm Đồng", "Thành phố Hồ Chí Minh"],
  former: ["tỉnh Lâm Đồng", "tỉnh Hòa Bình", "tỉnh Bà Rịa - Vũng Tàu"],
};

it.each([
  ["xã A, Huyện Kim Bôi, tỉnh Hoà Bình", ["Huyện Kim Bôi", "tỉnh Hoà Bình"]],
  ["TP. Bảo Lộc, tỉnh Lâm Đồng", ["TP. Bảo Lộc"]],
  ["Q.1, TP.HCM", ["Q.1"]],
  ["xã A, Bà Rịa-Vũng Tàu", ["Bà Rịa - Vũng Tàu"]],
  ["xã Hòa Bình", []],
  ["5 Bà Huyện Thanh Quan, Tỉnh lộ 8, Lâm Đồng", []],
])("finds in %s the abolished places %j", (address, found) => {
  expect(findAbolishedPlaces(address, localities)).toEqual(found);
});

it("accepts a district while districts existed", () => {
  expect(findAbolishedPlaces("huyện Di Linh", { ...localities, day: "2025-06-30" })).toEqual([]);
});
