// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { parsePage } from "#test/support/page-reader.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registrySheetDriver, type RegistrySheetRow } from "./registry-sheet-fixture.ts";

const rows = ["HTX Suối Mơ", "Công ty TNHH Sao Đỏ", "Tổ hợp tác Nấm Rơm"].map((name) => ({
  name,
  place: "xã Ia Chim",
}));

async function sheetFixture() {
  const deps = await storedFixture();
  onTestFinished(deps.close);
  const sheet = registrySheetDriver(deps);
  const load = async (file: RegistrySheetRow[], fields: Record<string, string> = {}) => {
    const { path } = await sheet.upload("lan", file, fields);
    await sheet.review("lan", path, "Danh sách năm nay");
    await sheet.review("lan", path);
    const units = await deps.registry.listOrganisations("Kon Tum", "2022-10-10");
    return rows.map(({ name }) => name).filter((name) => units.some((unit) => unit.name === name));
  };
  return { deps, sheet, load };
}

it("leaves out a company and a cooperative group, and offers a tick for each with the upload's choices", async () => {
  const { sheet, load } = await sheetFixture();
  const { path } = await sheet.upload("lan", rows, { year: "2023" });
  const preview = parsePage({ status: 200, body: (await sheet.review("lan", path)).page });

  expect(preview.text).toMatch(/Bỏ qua: tên không cho biết là hợp tác xã.{0,40}cột “Loại”/u);
  const ticks = preview.forms[0]!.querySelectorAll("[name=as-cooperative]").map((box) => box.getAttribute("value"));
  expect(ticks).toEqual(["Công ty TNHH Sao Đỏ", "Tổ hợp tác Nấm Rơm"]);
  expect(preview.hidden("year")).toBe("2023");
  expect(await load(rows)).toEqual(["HTX Suối Mơ"]);
});

it("files the ticked company, and corrects it later without a tick", async () => {
  const { sheet, load } = await sheetFixture();
  expect(await load(rows, { "as-cooperative": "Công ty TNHH Sao Đỏ" })).toEqual(["HTX Suối Mơ", "Công ty TNHH Sao Đỏ"]);

  const { path } = await sheet.upload("lan", [{ ...rows[1], phone: "0260 3862 111" }]);
  expect((await sheet.review("lan", path)).page).not.toContain("Bỏ qua:");
});

it("names the company that was left out, if its bloc is then invalid", async () => {
  const { sheet } = await sheetFixture();
  const members = [
    { ...rows[0], bloc: "Khối 1" },
    { ...rows[1], bloc: "Khối 1", role: "Khối trưởng" },
  ];
  const { status, page } = await sheet.upload("lan", members);
  expect(status).toBe(422);
  expect(page).toContain("hàng bị bỏ qua, và khối thiếu đơn vị này");
});

describe("a department of the Alliance", () => {
  const department = { name: "Ban Pháp chế", kind: "Đơn vị trực thuộc", province: "Kon Tum" };

  it.each([{}, { for: "Kon Tum" }])("is added from the desk's list with the choice %o", async (fields) => {
    const { deps, sheet } = await sheetFixture();
    const { path } = await sheet.upload("desk", [department], fields);
    await sheet.review("desk", path, "Thành lập ban mới");
    await sheet.review("desk", path);
    expect(await deps.registry.listOrganisations("Kon Tum", "2022-10-10")).toContainEqual(
      expect.objectContaining({ name: department.name, kind: "unit" }),
    );
  });

  it.each([
    ["in a reviewer's list", "lan", department, "Ghi một trong ba loại"],
    ["if it is stored as a cooperative", "desk", { ...department, name: "HTX Pô Kô" }, "sửa loại ở trang của đơn vị"],
  ])("is refused %s", async (_when, who, row, message) => {
    const { sheet } = await sheetFixture();
    const { status, page } = await sheet.upload(who, [row]);
    expect([status, page]).toEqual([422, expect.stringContaining(message)]);
  });
});

it("shows each new unit's kind from its cell, its name's beginning or its heading, and guesses none", async () => {
  const kinds = [
    ["I;Các đơn vị;;"],
    ["1;Hợp tác xã Suối Mơ;xã Ia Chim;", "Hợp tác xã"],
    ["2;HTXNN Đắk Hà;xã Ia Chim;", "Hợp tác xã"],
    ["3;Liên hiệp HTX Sâm;xã Ia Chim;", "Liên hiệp hợp tác xã"],
    ["4;QTDND Quang Trung;xã Ia Chim;", "Quỹ tín dụng nhân dân"],
    ["5;Bình Minh;xã Ia Chim;HTX", "Hợp tác xã"],
    ["6;Văn phòng;xã Ia Chim;Đơn vị trực thuộc", "Đơn vị trực thuộc"],
    ["7;Rạng Đông;xã Ia Chim;", "left out"],
    ["8;Ban Chính sách và Phát triển HTX;xã Ia Chim;", "left out"],
    ["II;Quỹ tín dụng nhân dân;;"],
    ["1;Hòa Thắng;xã Ia Chim;", "Quỹ tín dụng nhân dân"],
    ["2;Công ty Sao Đỏ;xã Ia Chim;", "left out"],
    ["III;Đơn vị trực thuộc;;"],
    ["1;Trung tâm Hỗ trợ;xã Ia Chim;", "left out"],
  ] as const;
  const { sheet } = await sheetFixture();
  const file = ["STT;Tên đơn vị;Địa chỉ;Loại", ...kinds.map(([row]) => row)].join("\n");
  const { path } = await sheet.upload("desk", Buffer.from(file), { for: "Kon Tum" });
  const { text, forms } = parsePage({ status: 200, body: (await sheet.review("desk", path)).page });

  const ticks = forms[0]!.querySelectorAll("[name=as-cooperative]").map((box) => box.getAttribute("value"));
  for (const [row, kind] of kinds.filter((one) => one.length === 2)) {
    const name = row.split(";")[1];
    const shown = new RegExp(`${name} \\(ô B\\d+\\) ([^;(]+); Địa chỉ`, "u").exec(text)?.[1];
    expect(ticks.includes(name) ? "left out" : shown, name).toBe(kind);
  }
});
