// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { listOrganisations } from "#functions/registry/organisations/list-organisations.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const requestOrganisation = (fields?: Record<string, string>, organisation = "new", who = "lan") =>
  editOrganisation(
    deps,
    aSignedInRequest(signedInAs(who), {
      method: fields ? "POST" : "GET",
      params: { organisation },
      form: new URLSearchParams(fields),
    }),
  );
const searchList = async (query: string, who = "lan") =>
  String(
    (await listOrganisations(deps, aSignedInRequest(signedInAs(who), { query: new URLSearchParams(query) }))).body,
  );
const namYang = { kind: "cooperative", name: "HTX Nam Yang", province: "Kon Tum", place: "" };

describe("a provincial reviewer managing the province's cooperatives", () => {
  it("sees whom to phone: the representative, or else the officer", async () => {
    await requestOrganisation({ ...namYang, name: "HTX Đăk Mar", representative: "A Đại", phone: "0911222333" });
    await deps.registry.savePhone("hoa", "0987654321");
    expect(await searchList("q=dak+mar")).toMatch(/A Đại.*tel:0911222333/u);
    expect(await searchList("q=po+ko")).toMatch(/Y Hoa.*tel:0987654321/u);
  });

  it("adds one idempotently, which is immediately searchable without diacritics", async () => {
    const reply = await requestOrganisation(namYang);
    expect(reply).toMatchObject({ status: 303 });
    expect((await requestOrganisation(namYang)).headers).toEqual(reply.headers);
    const found = await searchList("q=nam+yang");
    expect(found.match(/HTX Nam Yang/g)).toHaveLength(1);
    const log = await deps.seatChanges.listEvents();
    expect(log.at(-1)).toMatchObject({ kind: "added", actor: { personId: "lan" } });
  });

  it("is offered to write a dossier on a unit's behalf, unless she is its own officer", async () => {
    const [reviewer, officer] = [signedInAs("lan"), signedInAs("hoa")];
    const organisation = officer.seats[0]!.organisationId;
    const readPage = async (seats: typeof reviewer.seats) =>
      String(
        (await editOrganisation(deps, aSignedInRequest({ ...reviewer, seats }, { params: { organisation } }))).body,
      );
    const link = `/nominations/new?unit=${organisation}`;

    expect(await readPage(reviewer.seats)).toContain(link);
    expect(await readPage([...reviewer.seats, { ...officer.seats[0]!, personId: "lan" }])).not.toContain(link);
  });

  it("shows field errors and preserves the form input", async () => {
    const reply = await requestOrganisation({ ...namYang, name: "HTX pô kô", place: "xã Đắk Hà" });
    expect(reply.status).toBe(422);
    expect(String(reply.body)).toContain("Đã có đơn vị tên này trong tỉnh");
    expect(String(reply.body)).toContain("xã Đắk Hà");
    expect((await requestOrganisation({ ...namYang, province: "Gia Lai" })).status).toBe(422);
  });

  it.each([
    ["HTX Đồng Phú", "6100 000 002", 303],
    ["HTX Đông Phú", "6100 000 002", 303],
    ["HTX Đồng Phú", "", 422],
    ["HTX Dong Phu", "", 422],
  ])("adds %s (number %j) beside HTX Đông Phú, asking with %i", async (name, number, status) => {
    const first = { ...namYang, name: "HTX Đông Phú", registrationNumber: "6100 000 001" };
    const second = { ...namYang, name, registrationNumber: number, place: "xã Đắk Hà" };
    const added = await requestOrganisation(first);
    const asked = await requestOrganisation(second);
    expect(asked.status).toBe(status);
    expect(String(asked.body).includes('name="distinct"')).toBe(status === 422);
    const reply = await requestOrganisation({ ...second, distinct: "yes" });
    expect(reply.headers?.["location"]).not.toBe(added.headers?.["location"]);
    expect((await requestOrganisation(second)).headers).toEqual(reply.headers);
    expect((await requestOrganisation(first)).headers).toEqual(added.headers);
    expect((await deps.registry.searchUnits("Kon Tum", "2022-12-31", "dong phu")).total).toBe(2);
    const id = reply.headers?.["location"]?.match(/o-[0-9a-f]+/)?.[0];
    const moved = { ...second, place: "xã Ia Chim", reason: "Chuyển trụ sở" };
    expect((await requestOrganisation(moved, id)).status).toBe(303);
  });

  it("refuses a registration number that another unit has, whatever the name", async () => {
    await requestOrganisation({ ...namYang, registrationNumber: "6100 000 001" });
    const other = { name: "HTX Ia Chim", registrationNumber: "6100000001", distinct: "yes" };
    const reply = await requestOrganisation({ ...namYang, ...other });
    expect(reply.status).toBe(422);
    expect(String(reply.body)).toContain("Đã có đơn vị mang mã số này");
  });

  it("merges into the successor whose accents were typed, and refuses an ambiguous one", async () => {
    await requestOrganisation({ ...namYang, name: "HTX Đông Phú" });
    await requestOrganisation({ ...namYang, name: "HTX Đồng Phú", distinct: "yes" });
    const ending = { kind: "cooperative", name: "HTX Pô Kô", until: "2022-10-31", reason: "Sáp nhập" };
    const merge = (heir: string) => requestOrganisation({ ...ending, heir }, "htx-po-ko");
    expect((await merge("htx dong phu")).status).toBe(422);
    for (const heir of ["HTX Đồng Phú", "HTX Đông Phú"]) {
      await merge(heir);
      const { mergedInto = "" } = (await deps.registry.findOrganisation("htx-po-ko")) ?? {};
      expect((await deps.registry.findOrganisation(mergedInto))?.name).toBe(heir);
    }
  });

  it("merges into a successor named by its id, if that is another unit of the province", async () => {
    const { headers } = await requestOrganisation(namYang);
    const [id = ""] = /o-\w{16}/u.exec(headers?.["location"] ?? "") ?? [];
    const ending = { kind: "cooperative", name: "HTX Pô Kô", until: "2022-10-31", reason: "Sáp nhập" };
    const merge = (heir: string) => requestOrganisation({ ...ending, heir }, "htx-po-ko");
    const unit = await deps.registry.findOrganisation(id);
    const organisations = [
      { ...unit, id: "elsewhere", name: "HTX Xa", province: "Lâm Đồng" },
      { ...unit, id: "ended", name: "HTX Cũ", from: "2010-01-01", until: "2020-01-01" },
    ];
    await deps.importRegistryFile(RegistryFile.parse({ organisations }));
    for (const wrong of ["htx-po-ko", "lm-kon-tum", "elsewhere", "ended"])
      expect((await merge(wrong)).status).toBe(422);
    await merge(id);
    expect(await deps.registry.findOrganisation("htx-po-ko")).toMatchObject({ mergedInto: id });
  });

  it("lists them in Vietnamese order, and finds one by some words of its name", async () => {
    const names = ["HTX Dương Kỳ nông nghiệp", "Hợp tác xã Đại Lộc", "HTX Ea Kar"];
    for (const name of names.toReversed()) await requestOrganisation({ ...namYang, name });
    expect((await searchList("")).match(new RegExp(names.join("|"), "gu"))).toEqual(names);
    for (const query of ["htx+nong+nghiep", "duong+ki"]) expect(await searchList(`q=${query}`)).toContain(names[0]);
  });

  it("corrects one, with a reason that is logged", async () => {
    expect(
      (await requestOrganisation({ kind: "cooperative", name: "HTX Pô Kô mới", place: "", until: "" }, "htx-po-ko"))
        .status,
    ).toBe(422);
    const fields = { kind: "cooperative", name: "HTX Pô Kô mới", place: "", until: "", reason: "Đổi tên" };
    expect((await requestOrganisation(fields, "htx-po-ko")).status).toBe(303);
    expect(await deps.registry.findOrganisation("htx-po-ko")).toMatchObject({
      name: "HTX Pô Kô mới",
      from: "2020-01-01",
      province: "Kon Tum",
    });
    expect((await deps.seatChanges.listEvents()).at(-1)?.facts).toMatchObject({
      reason: "Đổi tên",
    });
  });

  it("keeps the earlier awards of a renamed cooperative", async () => {
    const loadAwards = (name: string) =>
      loadPastAwards(deps, { kind: "collective", organisationId: "htx-po-ko", name });
    const before = await loadAwards("HTX Pô Kô");
    expect(before.map(({ award, nominee }) => [award, nominee])).toContainEqual(["MERIT_BCH", "HTX Pô Kô"]);
    for (const name of ["HTX Pô Kô mới", "HTX Pô Kô xanh"])
      await requestOrganisation({ kind: "cooperative", name, place: "", until: "", reason: "Đổi tên" }, "htx-po-ko");
    expect(await loadAwards("HTX Pô Kô xanh")).toEqual(before);
  });

  it("passes a merged cooperative's awards to its successor, until the merger is corrected", async () => {
    const added = await requestOrganisation({ ...namYang, registrationNumber: "6100 123 456" });
    const heir = added.headers?.["location"]?.match(/o-[0-9a-f]+/)?.[0] ?? "";
    const awards = () => loadPastAwards(deps, { kind: "collective", organisationId: heir, name: "HTX Nam Yang" });
    const ending = { kind: "cooperative", name: "HTX Pô Kô", place: "", until: "2022-10-31", reason: "Sáp nhập" };
    for (const wrong of [{ heir: "HTX Không có" }, { heir: "HTX Pô Kô" }, { heir, until: "" }])
      expect((await requestOrganisation({ ...ending, ...wrong }, "htx-po-ko")).status).toBe(422);
    for (const named of ["hợp tác xã nam yang", "6100123456"]) {
      expect((await requestOrganisation({ ...ending, heir: named }, "htx-po-ko")).status).toBe(303);
      expect(await awards()).toMatchObject([{ nominee: "HTX Pô Kô" }]);
    }
    expect(String((await requestOrganisation(undefined, "htx-po-ko")).body)).toContain('value="HTX Nam Yang"');
    await requestOrganisation({ ...ending, until: "" }, "htx-po-ko");
    expect(await awards()).toEqual([]);
  });

  it("is asked before ending one with dossiers in progress", async () => {
    const fields = { kind: "cooperative", name: "HTX Pô Kô", place: "", until: "2022-10-31", reason: "Giải thể" };
    await deps.nominate(1, { ownerId: "htx-po-ko" });
    expect(String((await requestOrganisation(fields, "htx-po-ko")).body)).toContain("còn 1 hồ sơ chưa có kết quả");
    expect((await requestOrganisation({ ...fields, name: "HTX khác" }, "htx-khac")).status).toBe(303);
  });

  it("cannot see or edit another province's cooperative, or edit an alliance", async () => {
    await expect(requestOrganisation(undefined, "htx-quy-anh")).rejects.toMatchObject({
      name: "NotFound",
    });
    await expect(requestOrganisation({ name: "LMHTX" }, "lm-kon-tum")).rejects.toMatchObject({
      name: "Forbidden",
    });
    await expect(requestOrganisation(namYang, undefined, "hoa")).rejects.toMatchObject({
      name: "Forbidden",
    });
    expect(await searchList("province=Gia+Lai")).not.toContain("HTX gia-lai");
    expect(await searchList("province=Gia+Lai", "desk")).toContain("HTX gia-lai");
    const elsewhere = "Đơn vị ở tỉnh khác thì chọn tỉnh đó";
    expect(await searchList("province=Gia+Lai&q=po+ko", "desk")).toContain(elsewhere);
    expect(await searchList("q=quy+anh")).not.toContain(elsewhere);
  });
});
