import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readTable } from "../../../../functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "../../../../functions/adapters/spreadsheets/write-workbook.ts";
import { keepScale } from "../../../../functions/registry/scale/keep-scale.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
beforeAll(async () => {
  world = await storedWorld();
  await world.registry.keep(
    { clusters: [{ ...(await world.registry.cluster("tay-nguyen", 2022))!, year: 2023 }] },
    { kind: "added", actor: { kind: "system" }, facts: {} },
  );
});
afterAll(() => world.close());

const heads = "Tiêu chí;Đơn vị tính;Chỉ tiêu;Nguồn số liệu;Điểm tối đa";
const members = "Phát triển thành viên;Người;1.200;Sổ thành viên;60";
const founded = "Thành lập mới HTX;Hợp tác xã;;Đăng ký kinh doanh;40";

/** The leader of the cluster, or somebody else, opens its scale or sends one. */
const scale = async (year: string, rows?: readonly string[], who = "an-lam-dong", take = "") => {
  const path = `/registry/clusters/${year}/tay-nguyen/scale`;
  const form = new URLSearchParams({ take });
  const reply = await keepScale({ ...world, makeWorkbook: writeWorkbook, readTable })({
    ...visitBy(signedIn(who), { path, params: { year, cluster: "tay-nguyen" }, form }),
    ...(rows && {
      method: "POST",
      uploaded: () =>
        Promise.resolve({
          outcome: "read",
          fields: form,
          bytes: Buffer.from([heads, ...rows].join("\n")),
        }),
    }),
  });
  return { ...reply, page: String(reply.body) };
};

describe("the scale of a cluster", () => {
  it("takes no criterion that nobody could count, and points that come to a hundred", async () => {
    const refused = await scale("2022", ["Làm tốt phong trào;;;;40", members, `${founded}0`]);
    expect(refused.status).toBe(422);
    for (const said of ["B2", "Ghi đơn vị tính", "D2", "Ghi lấy số liệu ở đâu", "E4"])
      expect(refused.page).toContain(said);
    const short = await scale("2022", [members]);
    expect([short.status, short.page.includes("cộng lại là 60")]).toEqual([422, true]);
    expect(await world.registry.scale("tay-nguyen", 2022)).toBeUndefined();
  });

  it("is said by its leader, taken over the year after, and stays once points were given", async () => {
    expect((await scale("2022", [members, founded, "Tổng cộng;;;;100"])).status).toBe(303);
    const kept = (await world.registry.scale("tay-nguyen", 2022))!;
    expect(kept.criteria).toMatchObject([
      { id: "phat-trien-thanh-vien", most: 60, target: "1.200" },
      { id: "thanh-lap-moi-htx", most: 40 },
    ]);
    expect((await scale("2023")).page).toContain("Dùng lại thang điểm năm 2022");
    expect((await scale("2023", [], "desk", "last")).status).toBe(303);
    expect(await world.registry.scales(2023)).toMatchObject([{ criteria: kept.criteria }]);

    await world.registry.useScale(kept);
    await world.registry.useScale(kept);
    const late = await scale("2022", [members, founded]);
    expect([late.status, late.page.includes("giữ nguyên đến hết năm")]).toEqual([409, true]);
    const [before] = await world.registry.scales(2023);
    expect((await scale("2023", [founded, members])).status).toBe(303);
    // Whoever still scores by what was there before is told.
    await expect(world.registry.useScale(before!)).rejects.toMatchObject({ name: "StaleWrite" });
  });

  it("is not for other members to say", async () => {
    await expect(scale("2022", undefined, "an-kon-tum")).rejects.toMatchObject({
      name: "NotFound",
    });
  });
});
