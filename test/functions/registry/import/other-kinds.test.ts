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

  expect(preview.text).toContain("Bỏ qua: công ty, tổ hợp tác");
  const ticks = preview.forms[0]!.querySelectorAll("[name=as-cooperative]").map((box) => box.getAttribute("value"));
  expect(ticks).toEqual(["Công ty TNHH Sao Đỏ", "Tổ hợp tác Nấm Rơm"]);
  expect(preview.hidden("year")).toBe("2023");
  expect(await load(rows)).toEqual(["HTX Suối Mơ"]);
});

it("files the ticked company, and corrects it later without a tick", async () => {
  const { sheet, load } = await sheetFixture();
  expect(await load(rows, { "as-cooperative": "Công ty TNHH Sao Đỏ" })).toEqual(["HTX Suối Mơ", "Công ty TNHH Sao Đỏ"]);

  const { path } = await sheet.upload("lan", [{ ...rows[1], phone: "0260 3862 111" }]);
  expect((await sheet.review("lan", path)).page).not.toContain("Bỏ qua: công ty");
});

it("names the company that was left out, if its bloc is then invalid", async () => {
  const { sheet } = await sheetFixture();
  const members = [
    { ...rows[0], bloc: "Khối 1" },
    { ...rows[1], bloc: "Khối 1", role: "Khối trưởng" },
  ];
  const { status, page } = await sheet.upload("lan", members);
  expect(status).toBe(422);
  expect(page).toContain("Công ty, tổ hợp tác bị bỏ qua");
});

describe("a department of the Alliance", () => {
  const department = { name: "Ban Pháp chế", kind: "Đơn vị trực thuộc", province: "Kon Tum" };

  it("is added from the desk's list of all provinces", async () => {
    const { deps, sheet } = await sheetFixture();
    const { path } = await sheet.upload("desk", [department]);
    await sheet.review("desk", path, "Thành lập ban mới");
    await sheet.review("desk", path);
    expect(await deps.registry.listOrganisations("Kon Tum", "2022-10-10")).toContainEqual(
      expect.objectContaining({ name: department.name, kind: "unit" }),
    );
  });

  it.each([
    ["lan", {}],
    ["desk", { for: "Kon Tum" }],
  ])("is refused in one province's list from %s", async (who, fields) => {
    const { sheet } = await sheetFixture();
    const { status, page } = await sheet.upload(who, [department], fields);
    expect([status, page]).toEqual([422, expect.stringContaining("Ghi một trong ba loại")]);
  });
});
