import { afterEach, beforeEach, expect, it } from "vitest";
import { editOrganisation } from "../../../../functions/registry/organisations/edit-organisation.ts";
import { aSignedInRequest } from "../../../support/a-request.ts";
import { deskFixture } from "../../../support/desk-fixture.ts";
import { signedInAs } from "../../../support/sample-registry.ts";
import { registrySheetDriver } from "./registry-sheet-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let lists: ReturnType<typeof registrySheetDriver>;
beforeEach(async () => {
  deps = await deskFixture();
  lists = registrySheetDriver(deps);
});
afterEach(() => deps.close());

const header = "STT;Tên HTX;Địa chỉ;Mã số thuế;Người đại diện;Điện thoại;Email";
const body = `1;HTX Nam Yang;xã Đắk Hà;6100000001;Y Lụa;912345678;lua@namyang.example
2;Liên hiệp HTX Sâm;xã Tu Mơ Rông;6100000002;A Blong;0260 3862 111 / 0905 111 222;
3;QTDND Quang Trung;phường Kon Tum;chưa có;Lê Văn Tín;;không có
4;Rạng Đông;xã Sa Thầy;;Trần Thị Mai;+84 987 654 321;`;
const list = `${header}\n${body}`;

async function load(text: string) {
  const { path, status, page } = await lists.upload("lan", Buffer.from(text));
  expect(status, page).toBe(303);
  const preview = await lists.review("lan", path);
  await lists.review("lan", path, "Danh sách đầu năm");
  await lists.review("lan", path);
  return preview.page;
}
const readNewUnits = async () =>
  (await lists.download("lan")).filter(({ representative }) => representative !== undefined);

it.each([
  ["as it is", list],
  ["with tabs and capital headings", `${header.toUpperCase()}\n${body}`.replaceAll(";", "\t")],
  [
    "with a letterhead, empty rows, a group and a signature",
    `Tên đơn vị:;Liên minh HTX tỉnh\nDANH SÁCH HỢP TÁC XÃ\n\n${header}\nI;Nông nghiệp\n${body.replaceAll("\n", "\n;;;;;;\n")}\n;Tổng cộng: 4\n;Người lập biểu;;;Chủ tịch\n;Y Lan;;;A Kiên`,
  ],
])("loads an office's list at the first upload, %s", async (_name, text) => {
  expect(await load(text)).toContain("3 đơn vị mới chưa có cán bộ lập hồ sơ");
  expect(await lists.download("lan")).toHaveLength(7);
  const units = (await readNewUnits()).map(({ kind, province, representative, phone, emails }) =>
    [representative, kind, province, phone, emails].filter(Boolean).join(", "),
  );
  expect(units.toSorted()).toEqual([
    "A Blong, Liên hiệp hợp tác xã, Kon Tum, 0260 3862 111 / 0905 111 222",
    "Lê Văn Tín, Quỹ tín dụng nhân dân, Kon Tum",
    "Trần Thị Mai, Hợp tác xã, Kon Tum, 0987 654 321",
    "Y Lụa, Hợp tác xã, Kon Tum, 0912 345 678, lua@namyang.example",
  ]);
  expect(await deps.registry.findPersonByEmail("lua@namyang.example")).toMatchObject({
    name: "Y Lụa",
    phone: "0912345678",
  });
});

it("takes the same list again with a new email, but renames no unit", async () => {
  await load(list);
  await load(`${list}mai@rangdong.example`);
  expect(await readNewUnits()).toHaveLength(4);
  expect(await readNewUnits()).toContainEqual(
    expect.objectContaining({ name: "Rạng Đông", officers: "Trần Thị Mai" }),
  );
  const renamed = await lists.upload("lan", Buffer.from(list.replace("Nam Yang;", "Bắc Yang;")));
  expect(renamed.page).toContain("Mã số này là của đơn vị khác");
});

it("makes no unit of a heading, and guesses no province for the desk", async () => {
  const heading = await lists.upload(
    "lan",
    Buffer.from(`${header}\n;Lĩnh vực nông nghiệp\n${body}`),
  );
  expect(heading.page).toContain("Hàng này chỉ có một tên");
  expect((await lists.upload("desk", Buffer.from(list))).page).toContain("Ghi đúng tên một tỉnh");
});

it("keeps a unit's contact when a form lacks its fields, and removes it when they are emptied", async () => {
  await load(list);
  const id = String((await readNewUnits()).find(({ name }) => name === "Rạng Đông")?.id);
  const correct = async (fields: Record<string, string>) => {
    const form = new URLSearchParams({ name: "Rạng Đông", reason: "Rà soát lại", ...fields });
    const request = { method: "POST", params: { organisation: id }, form } as const;
    await editOrganisation(deps, aSignedInRequest(signedInAs("lan"), request));
    const unit = await deps.registry.findOrganisation(id);
    return [unit?.place, unit?.representative, unit?.phone];
  };
  expect(await correct({ place: "xã Mới" })).toEqual(["xã Mới", "Trần Thị Mai", "0987 654 321"]);
  expect(await correct({ representative: "", phone: "" })).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
