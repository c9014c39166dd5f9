import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keepOrganisation } from "../../../../functions/registry/organisations/keep-organisation.ts";
import { visitBy } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { signedIn } from "../../../support/invented.ts";
import { listsOf } from "./a-list.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
let lists: ReturnType<typeof listsOf>;
beforeEach(async () => {
  world = await deskWorld();
  lists = listsOf(world);
});
afterEach(() => world.close());

const reason = "Rà soát quý IV";
const namYang = {
  kind: "Hợp tác xã",
  name: "HTX Nam Yang",
  province: "Kon Tum",
  place: "xã Đắk Hà",
  officers: "Y Lụa; Y Hoa",
  emails: "Lua@namyang.example; hoa@poko.example",
};
/** The cells of the page that need a correction, with what stands there. */
const wrongIn = (page: string) =>
  parse(page)
    .querySelectorAll("tbody tr")
    .map((row) => row.querySelectorAll("th, td").map((cell) => cell.textContent));
const numbers = (page: string) =>
  parse(page)
    .querySelectorAll("dl.summary dd")
    .slice(0, 5)
    .map((one) => Number(one.textContent));
const listed = async () =>
  (await world.seatChanges.log()).filter(({ kind }) => kind === "listed").length;

describe("a province's list of cooperatives as a spreadsheet", () => {
  it("comes back changed, is looked over, and is written once with one event", async () => {
    const rows = await lists.download("lan");
    expect(rows.map(({ name }) => name)).toEqual(["HTX khác", "HTX kon-tum", "HTX Pô Kô"]);
    expect(rows[2]).toMatchObject({ officers: "Y Hoa", emails: "hoa@poko.example" });
    const changed = [
      { ...rows[0], until: "31/10/2022" },
      rows[1]!,
      { id: "htx-po-ko", name: "HTX  Pô Kô mới".normalize("NFD") },
      namYang,
    ];
    const { path } = await lists.send("lan", changed);
    const preview = await lists.look("lan", path);
    expect(numbers(preview.page)).toEqual([1, 1, 1, 1, 2]);
    expect(preview.page).toContain("HTX khác");
    expect(await lists.download("lan")).toEqual(rows);

    expect((await lists.look("lan", path, " ")).status).toBe(422);
    const replies = await Promise.all([1, 2].map(() => lists.look("lan", path, reason)));
    expect(replies.map(({ status }) => status)).toEqual([303, 303]);
    expect((await lists.look("lan", path)).page).toContain("Đã ghi danh sách");
    expect(await listed()).toBe(1);
    const now = await lists.download("lan");
    expect(now).toContainEqual({ id: "htx-po-ko", ...rows[2], name: "HTX Pô Kô mới" });
    expect(now).toContainEqual({
      ...namYang,
      id: expect.stringMatching(/^o-[0-9a-f]{16}$/) as string,
      officers: "Y Hoa; Y Lụa",
      emails: "hoa@poko.example; lua@namyang.example",
    });
    // What was sent before, without its new code, changes nothing more.
    expect(
      numbers((await lists.look("lan", (await lists.send("lan", changed)).path)).page),
    ).toEqual([0, 0, 0, 4, 0]);
  });

  it("names each wrong cell with what stands there, and writes nothing", async () => {
    await world.nominate(1, { ownerId: "htx-po-ko" });
    const rows = [
      { id: "htx-po-ko", until: 44866 },
      { id: "htx-quy-anh", name: "HTX đan len Quý Anh" },
      { id: "htx-khac", kind: "Quỹ tín dụng nhân dân", until: "31/02/2023" },
      { ...namYang, kind: "HTX", province: "Gia Lai", emails: "lua.example; hoa@poko.example" },
      { ...namYang, name: "htx pô kô", officers: "Y Lụa", emails: "hoa@poko.example" },
      { ...namYang, officers: "Y Lụa" },
      { ...namYang, place: "=1+1" },
      { ...namYang, name: "HTX A", officers: "Nguyễn Văn Ký", emails: "chutich@vca.example" },
    ];
    const { status, page } = await lists.send("lan", rows);
    expect(status).toBe(422);
    expect(wrongIn(page).map(([cell, found]) => [cell, found])).toEqual([
      ["A3", "htx-quy-anh"],
      ["B4", "Quỹ tín dụng nhân dân"],
      ["G4", "31/02/2023"],
      ["B5", "HTX"],
      ["E5", "Gia Lai"],
      ["I5", "lua.example; hoa@poko.example"],
      ["C6", "htx pô kô"],
      ["I6", "hoa@poko.example"],
      ["H7", "Y Lụa"],
      ["C8", "HTX Nam Yang"],
      ["I9", "chutich@vca.example"],
      ["G2", "2022-11-01"],
    ]);
  });

  it("is held against the registry as it is when it counts", async () => {
    const [first, second] = await Promise.all([
      lists.send("lan", [namYang]),
      lists.send("desk", [{ ...namYang, province: "Gia Lai", officers: "", emails: "" }]),
    ]);
    const form = { kind: "cooperative", name: "HTX nam yang", province: "Kon Tum", place: "" };
    await keepOrganisation(world)(
      visitBy(signedIn("lan"), { method: "POST", form: new URLSearchParams(form) }),
    );
    const stale = await lists.look("lan", first.path, reason);
    expect(stale).toMatchObject({ status: 409 });
    expect(stale.page).toContain("Chưa có gì được ghi");
    // What happens in another province keeps nobody waiting.
    expect((await lists.look("desk", second.path, reason)).status).toBe(303);
    expect(await listed()).toBe(1);
  });

  it("is written to its end by whatever comes next, when its sender's page is cut off", async () => {
    const many = Array.from({ length: 120 }, (_, at) => ({
      ...namYang,
      name: `HTX Măng Đen ${at}`,
      officers: `Y ${at}`,
      emails: `y${at}@mang-den.example`,
    }));
    const { path } = await lists.send("lan", many);
    await lists.look("lan", path, reason);
    expect(await lists.download("lan")).toHaveLength(3);
    const renamed = { name: "HTX Pô Kô mới", place: "", until: "", reason: "Đổi tên" };
    await keepOrganisation(world)(
      visitBy(signedIn("lan"), {
        method: "POST",
        params: { organisation: "htx-po-ko" },
        form: new URLSearchParams(renamed),
      }),
    );
    expect(await lists.download("lan")).toHaveLength(123);
    expect(await world.registrySheets.writeOn(1)).toBe(1);
    expect(await world.registry.personByEmail("y7@mang-den.example")).toMatchObject({
      name: "Y 7",
    });
  });

  it("is for whoever keeps the province, and only its sender sees it", async () => {
    await expect(lists.download("hoa")).rejects.toMatchObject({ name: "Forbidden" });
    const { path } = await lists.send("lan", [namYang]);
    await expect(lists.look("binh", path)).rejects.toMatchObject({ name: "NotFound" });
    await expect(lists.look("desk", path, reason)).rejects.toMatchObject({ name: "NotFound" });
    expect(await lists.download("desk")).toHaveLength(8);
    expect(await lists.download("desk", "province=Kon+Tum")).toHaveLength(3);
    expect(await lists.download("lan", "empty")).toEqual([]);
    for (const file of ["a;b", "Mã;Loại;Tên đơn vị;Tỉnh, thành phố\n;;;", "PK"])
      expect((await lists.send("lan", Buffer.from(file))).status).toBe(422);
  });
});
