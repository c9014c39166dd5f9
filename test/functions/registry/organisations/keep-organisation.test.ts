import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { pastAwardsOf } from "../../../../functions/nominations/past-awards.ts";
import { keepOrganisation } from "../../../../functions/registry/organisations/keep-organisation.ts";
import { listOrganisations } from "../../../../functions/registry/organisations/list-organisations.ts";
import { visitBy } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const keep = (fields?: Record<string, string>, organisation?: string, who = "lan") =>
  keepOrganisation(world)(
    visitBy(signedIn(who), {
      method: fields ? "POST" : "GET",
      params: organisation === undefined ? {} : { organisation },
      form: new URLSearchParams(fields),
    }),
  );
const list = async (query: string, who = "lan") =>
  String(
    (await listOrganisations(world)(visitBy(signedIn(who), { query: new URLSearchParams(query) })))
      .body,
  );
const namYang = { kind: "cooperative", name: "HTX Nam Yang", province: "Kon Tum", place: "" };

describe("a provincial reviewer keeps the cooperatives of the own province", () => {
  it("adds one that is found at once, without marks, and a repeat adds none", async () => {
    const reply = await keep(namYang);
    expect(reply).toMatchObject({ status: 303 });
    expect((await keep(namYang)).headers).toEqual(reply.headers);
    const found = await list("q=nam+yang");
    expect(found.match(/HTX Nam Yang/g)).toHaveLength(1);
    const log = await world.seatChanges.log();
    expect(log.at(-1)).toMatchObject({ kind: "added", actor: { personId: "lan" } });
  });

  it("keeps what was typed beside what is wrong with it", async () => {
    const reply = await keep({ ...namYang, name: "HTX pô kô", place: "xã Đắk Hà" });
    expect(reply.status).toBe(422);
    expect(String(reply.body)).toContain("Đã có đơn vị tên này trong tỉnh");
    expect(String(reply.body)).toContain("xã Đắk Hà");
    expect((await keep({ ...namYang, province: "Gia Lai" })).status).toBe(422);
  });

  it("corrects one with a reason that the log keeps", async () => {
    expect((await keep({ name: "HTX Pô Kô mới", place: "", until: "" }, "htx-po-ko")).status).toBe(
      422,
    );
    const fields = { name: "HTX Pô Kô mới", place: "", until: "", reason: "Đổi tên" };
    expect((await keep(fields, "htx-po-ko")).status).toBe(303);
    expect(await world.registry.organisation("htx-po-ko")).toMatchObject({
      name: "HTX Pô Kô mới",
      from: "2020-01-01",
      province: "Kon Tum",
    });
    expect((await world.seatChanges.log()).at(-1)?.facts).toMatchObject({ reason: "Đổi tên" });
  });

  it("leaves to one that is renamed what it was awarded before", async () => {
    const awarded = (name: string) =>
      pastAwardsOf(world)({ kind: "collective", organisationId: "htx-po-ko", name });
    const before = await awarded("HTX Pô Kô");
    expect(before.map(({ award, nominee }) => [award, nominee])).toContainEqual([
      "MERIT_BCH",
      "HTX Pô Kô",
    ]);
    for (const name of ["HTX Pô Kô mới", "HTX Pô Kô xanh"])
      await keep({ name, place: "", until: "", reason: "Đổi tên" }, "htx-po-ko");
    expect(await awarded("HTX Pô Kô xanh")).toEqual(before);
  });

  it("hands the awards of one that merged to its heir, until that is corrected", async () => {
    const added = await keep({ ...namYang, registrationNumber: "6100 123 456" });
    const heir = added.headers?.["location"]?.match(/o-[0-9a-f]+/)?.[0] ?? "";
    const awards = () =>
      pastAwardsOf(world)({ kind: "collective", organisationId: heir, name: "HTX Nam Yang" });
    const ending = { name: "HTX Pô Kô", place: "", until: "2022-10-31", reason: "Sáp nhập" };
    for (const wrong of [{ heir: "HTX Không có" }, { heir: "HTX Pô Kô" }, { heir, until: "" }])
      expect((await keep({ ...ending, ...wrong }, "htx-po-ko")).status).toBe(422);
    for (const named of ["hợp tác xã nam yang", "6100123456"]) {
      expect((await keep({ ...ending, heir: named }, "htx-po-ko")).status).toBe(303);
      expect(await awards()).toMatchObject([{ nominee: "HTX Pô Kô" }]);
    }
    expect(String((await keep(undefined, "htx-po-ko")).body)).toContain('value="HTX Nam Yang"');
    await keep({ ...ending, until: "" }, "htx-po-ko");
    expect(await awards()).toEqual([]);
  });

  it("ends none whose dossiers are under way", async () => {
    const fields = { name: "HTX Pô Kô", place: "", until: "2022-10-31", reason: "Giải thể" };
    await world.nominate(1, { ownerId: "htx-po-ko" });
    expect(String((await keep(fields, "htx-po-ko")).body)).toContain("còn hồ sơ đang xét");
    expect((await keep({ ...fields, name: "HTX khác" }, "htx-khac")).status).toBe(303);
  });

  it("sees and touches none of another province, nor an alliance", async () => {
    await expect(keep(undefined, "htx-quy-anh")).rejects.toMatchObject({ name: "NotFound" });
    await expect(keep({ name: "LMHTX" }, "lm-kon-tum")).rejects.toMatchObject({
      name: "Forbidden",
    });
    await expect(keep(namYang, undefined, "hoa")).rejects.toMatchObject({ name: "Forbidden" });
    expect(await list("province=Gia+Lai")).not.toContain("HTX gia-lai");
    expect(await list("province=Gia+Lai", "desk")).toContain("HTX gia-lai");
    const elsewhere = "Đơn vị ở tỉnh khác thì chọn tỉnh đó";
    expect(await list("province=Gia+Lai&q=po+ko", "desk")).toContain(elsewhere);
    expect(await list("q=quy+anh")).not.toContain(elsewhere);
  });
});
