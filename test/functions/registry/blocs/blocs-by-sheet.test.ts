// @module-tag premerge

import { afterEach, expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, range, unitName } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { registrySheetDriver, type RegistrySheetRow } from "../import/registry-sheet-fixture.ts";

let deps: BlocFixture;
let sheet: ReturnType<typeof registrySheetDriver>;
afterEach(() => deps.close());

async function start(blocs = [aBloc(1, range(1, 5)), aBloc(2, range(6, 10))]) {
  deps = await blocFixture({ blocs });
  sheet = registrySheetDriver(deps);
}

const row = (unit: number, bloc: string | number, role = ""): RegistrySheetRow => ({
  id: `mau-${unit}`,
  name: unitName(unit),
  bloc,
  role,
});
const listBlocs = () => deps.registry.listClusters(2022, "lm-kon-tum");

async function commit(rows: readonly RegistrySheetRow[], who = "lan") {
  const { path, status, page } = await sheet.upload(who, rows);
  expect(status, parsePage({ status, body: page }).text).toBe(303);
  await sheet.review(who, path, "Chia khối thi đua");
  return sheet.review(who, path);
}

it("forms blocs of new and existing units, however the name is typed", async () => {
  await start([]);
  const added = {
    kind: "Hợp tác xã",
    name: "HTX mới",
    province: "Kon Tum",
    bloc: "KHỐI 1",
    role: "trưởng khối",
  };
  const { page } = await commit([
    row(1, "Khối thi đua số 1"),
    row(2, 1, "Khối phó"),
    row(3, "khoi 01"),
    added,
    ...range(4, 7).map((unit) => row(unit, "Vận tải")),
    row(8, "", "Giám đốc"),
  ]);

  const [first, second] = await listBlocs();
  expect(first).toMatchObject({
    name: "Khối thi đua số 1",
    deputy: "mau-2",
    members: ["mau-1", "mau-2", "mau-3", first?.leader],
  });
  expect(second).toMatchObject({ name: "Khối Vận tải", leader: "lm-kon-tum" });
  expect(page).toContain("4 thành viên. Khối trưởng: HTX mới");
  expect((await deps.registry.listClusters(2022)).map(({ id }) => id)).toEqual(["tay-nguyen"]);
  const again = await sheet.upload("lan", await sheet.download("lan"));
  expect((await sheet.review("lan", again.path)).page).toContain("không có gì để ghi");
});

it.each([
  ["lan", true],
  ["admin", false],
])("links to the blocs only for somebody who may open them (%s)", async (who, isLinked) => {
  await start([]);
  const { page } = await commit(
    range(1, 4).map((unit) => row(unit, 1)),
    who,
  );
  expect([page.includes("4 thành viên"), page.includes('href="/blocs?')]).toEqual([true, isLinked]);
});

it("moves units, changes a leader and dissolves a bloc that is left empty", async () => {
  await start();
  await commit([row(1, 2, "Thành viên"), row(2, "", "Khối trưởng")]);
  expect(await listBlocs()).toMatchObject([
    { leader: "mau-2", members: range(2, 5).map((n) => `mau-${n}`) },
    { leader: "mau-6" },
  ]);
  await commit(range(2, 5).map((unit) => row(unit, 2)));
  expect((await listBlocs()).map(({ members }) => members.length)).toEqual([10]);
});

it("names the cell of each mistake, and saves nothing", async () => {
  await start();
  const before = await listBlocs();
  const mistakes: [RegistrySheetRow[], string, string][] = [
    [[row(11, "Khối 1; Khối 2")], "J2", "chỉ thuộc một khối"],
    [[row(11, "1, 2")], "J2", "chỉ thuộc một khối"],
    [[row(11, 1), row(11, 2)], "A3", "mỗi đơn vị chỉ có một hàng"],
    [[row(11, "", "Khối trưởng")], "K2", "phải là thành viên của khối"],
    [[row(1, 2)], "J2", "đang là khối trưởng của khối khác"],
    [[row(2, 1, "Khối trưởng"), row(3, 1, "Khối trưởng")], "K3", "một khối trưởng"],
    [[row(2, 1, "Thư ký")], "K2", "Ghi Khối trưởng, Khối phó"],
    [[row(11, 3)], "J2", "dưới 2 thành viên"],
    [range(11, 13).map((unit) => row(unit, 3)), "J4", "ít thành viên hơn số Cờ"],
  ];
  for (const [rows, cell, message] of mistakes) {
    const { status, page } = await sheet.upload("lan", rows);
    expect([status, parsePage({ status, body: page }).text]).toEqual([
      422,
      expect.stringMatching(new RegExp(`${cell}.*${message}`, "u")),
    ]);
  }
  expect((await sheet.upload("binh", [row(11, 1)])).status).toBe(422);
  expect(await listBlocs()).toEqual(before);
});

it("keeps the members of a bloc that votes, even if the sheet was checked before", async () => {
  await start();
  const { path } = await sheet.upload("lan", [row(11, 1)]);
  await deps.nominate(2);
  await deps.openVote("can-bo-1", [2]);
  expect((await sheet.review("lan", path, "Thêm thành viên")).status).toBe(409);
  expect((await sheet.upload("lan", [row(11, 1)])).page).toContain("đã bình xét");
  await commit([row(11, 2)]);
  expect((await listBlocs()).map(({ members }) => members.length)).toEqual([5, 6]);
});

it("lets a province import while another's import is unwritten, and loses neither", async () => {
  await start([]);
  const { path } = await sheet.upload(
    "lan",
    range(1, 4).map((unit) => row(unit, 1)),
  );
  await sheet.review("lan", path, "Chia khối thi đua");
  await commit(
    range(1, 2).map((n) => ({
      kind: "Hợp tác xã",
      name: `HTX Ia ${n}`,
      province: "Gia Lai",
      bloc: 1,
    })),
    "binh",
  );

  expect(await deps.registry.listClusters(2022, "lm-gia-lai")).toHaveLength(1);
  expect(await listBlocs()).toEqual([]);
  await deps.registrySheets.resumeImport(10);
  expect(await listBlocs()).toHaveLength(1);
});

it("confirms an award in another province without first writing a pending import", async () => {
  await start([]);
  const rows = range(1, 4).map((unit) => row(unit, 1));
  await sheet.review("lan", (await sheet.upload("lan", rows)).path, "Chia khối thi đua");
  const { person } = deps.viewer("binh");
  await deps.earlierAwards.save(
    {
      id: anId("e", 1),
      organisationId: "lm-gia-lai",
      nomineeKind: "collective",
      nominee: "Liên minh HTX tỉnh Gia Lai",
      award: "MERIT_PROVINCE",
      year: 2021,
      number: "1/QĐ-UBND",
      date: "2022-01-20",
      issuer: "UBND tỉnh Gia Lai",
      files: [],
      state: "confirmed",
      entered: { by: person, at: deps.clock.now() },
      version: 0,
    },
    { actor: { kind: "system" }, facts: {} },
  );

  expect(await deps.earlierAwards.listByOrganisation("lm-gia-lai")).toHaveLength(1);
  expect(await listBlocs()).toEqual([]);
  await deps.registrySheets.resumeImport(10);
  expect(await listBlocs()).toHaveLength(1);
});

it.each([
  ["Khối 1.1", "Khối 11", "1-1"],
  ["Khối Đông", "Khối Đồng", "ĐÔNG"],
])("keeps %s and %s apart, under the same ids in a later sheet", async (one, other, retyped) => {
  await start([]);
  await commit(range(1, 8).map((unit) => row(unit, unit <= 4 ? one : other)));
  const before = await listBlocs();
  expect(before.map(({ name }) => name).sort()).toEqual([one, other].sort());

  await commit([row(9, retyped)]);
  const after = await listBlocs();
  expect(after.map(({ id }) => id)).toEqual(before.map(({ id }) => id));
  expect(after.find(({ members }) => members.includes("mau-9"))?.name).toBe(one);
});

it("takes a name without accents for the only bloc that it can mean, and asks if there are two", async () => {
  await start([]);
  await commit([row(1, "khoi dong"), ...range(2, 4).map((unit) => row(unit, "Đông"))]);
  expect(await listBlocs()).toMatchObject([{ name: "Khối Đông", members: { length: 4 } }]);

  const { status, page } = await sheet.upload("lan", [
    row(9, "Khoi Dong"),
    ...range(5, 8).map((unit) => row(unit, "Đồng")),
  ]);
  expect([status, parsePage({ status, body: page }).text]).toEqual([
    422,
    expect.stringMatching(/J2.*có thể là nhiều khối/u),
  ]);
});

it("derives a new bloc's id as earlier releases did, so that it is offered last year's scale", async () => {
  await start([]);
  await commit(range(1, 4).map((unit) => row(unit, "Đông 1.1")));
  const id = `lm-kon-tum-${deps.hasher("lm-kon-tum dong11 0").slice(0, 10)}`;
  expect(await listBlocs()).toMatchObject([{ id }]);
});

it("undoes no later move or change of leader when an old list is sent again", async () => {
  await start();
  const old = await sheet.download("lan");
  await commit([row(5, 2), row(2, "", "Khối trưởng")]);
  const blocs = await listBlocs();
  expect((await commit(old)).page).toContain("Bỏ qua: thông tin đã được sửa");
  expect(await listBlocs()).toEqual(blocs);
});
