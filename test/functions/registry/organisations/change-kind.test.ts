import { afterEach, beforeEach, expect, it } from "vitest";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { visitNational } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture();
});
afterEach(() => deps.close());

const id = "htx-po-ko";
const save = async (fields: Record<string, string>) => {
  const form = { name: "HTX Pô Kô", reason: "Nhập nhầm loại", ...fields };
  return parsePage(await editOrganisation(deps, visitNational("lan", { params: { organisation: id }, form })));
};

it("changes a unit's kind although it has an imported award, and lists the unit once", async () => {
  expect((await save({ kind: "credit-fund" })).status).toBe(303);
  const listed = (await deps.registry.listOrganisations("Kon Tum", "2022-10-10")).filter((unit) => unit.id === id);
  expect(listed).toMatchObject([{ kind: "credit-fund" }]);
});

it("never turns a unit into an alliance", async () => {
  expect((await withoutWrites(deps, () => save({ kind: "provincial-alliance" }))).status).toBe(422);
});

it("refuses another kind once a decision of this system names the unit, but saves its other facts", async () => {
  const award = { organisationId: id, award: "FLAG_VCA", nominee: "HTX Pô Kô", year: 2022, decidedHere: true };
  await deps.registry.recordAwards([{ ...award, citation: "1/QĐ-LMHTXVN, 2022-10-03" }]);
  const refused = await withoutWrites(deps, () => save({ kind: "credit-fund" }));
  expect([refused.status, refused.text]).toEqual([422, expect.stringContaining("Không đổi được loại nữa")]);
  expect((await save({ kind: "cooperative", place: "xã Đăk Hà" })).status).toBe(303);
});
