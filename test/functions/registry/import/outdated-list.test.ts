// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { confirmEarlierAwards } from "#test/support/an-earlier-award.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { registrySheetDriver } from "./registry-sheet-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let lists: ReturnType<typeof registrySheetDriver>;
beforeEach(async () => {
  deps = await deskFixture();
  lists = registrySheetDriver(deps);
});
afterEach(() => deps.close());

const first = "HTX Tân Lập;Krông Pắc;;Y Lụa;0912345678;lua@tanlap.example";
const second = "HTX Tân Lập;Ea Kar;;Lê Văn Tín;;tin@eakar.example";
const numbered = first.replace(";;", ";6100000001;");
const bySystem = { actor: { kind: "system" }, facts: {} } as const;

const toFile = (rows: string) => Buffer.from(`Tên HTX;Địa chỉ;Mã số thuế;Người đại diện;Điện thoại;Email\n${rows}`);

/** Imports rows, and returns the text of their preview. */
async function load(rows: Parameters<typeof lists.upload>[1] | string, answers = {}) {
  const { path, page } = await lists.upload("lan", typeof rows === "string" ? toFile(rows) : rows, answers);
  expect(path, parse(page).textContent).not.toBe("");
  const preview = await lists.review("lan", path);
  await lists.review("lan", path, "Rà soát danh sách");
  await lists.review("lan", path);
  return parse(preview.page).querySelector("main")!.textContent;
}

async function readQuestion(rows: string, answers = {}): Promise<string> {
  const { status, page } = await lists.upload("lan", toFile(rows), answers);
  expect(status).toBe(422);
  return parse(page).querySelector("input[type=radio]")!.getAttribute("name")!;
}

const listUnits = async () => (await lists.download("lan")).filter(({ id }) => String(id).startsWith("o-"));
const listAccess = async () => (await listUnits()).map(({ place, emails = "" }) => `${place}: ${emails}`).toSorted();
const findLua = async () => (await deps.registry.findPersonByEmail("lua@tanlap.example"))!;
const today = () => toLocalDate(deps.clock.now());

async function editUnit(fields: Record<string, string>) {
  const [unit] = await listUnits();
  const form = new URLSearchParams({ kind: "cooperative", name: "HTX Tân Lập", reason: "Theo công văn", ...fields });
  const request = { method: "POST", params: { organisation: String(unit?.id) }, form } as const;
  expect((await editOrganisation(deps, aSignedInRequest(signedInAs("lan"), request))).status).toBe(303);
}

async function dismissLua() {
  const [term] = await deps.registry.listSeatsByPerson((await findLua()).id, today());
  await deps.registry.endSeat({ ...term!, until: dayBefore(today()) }, bySystem);
  return term!;
}

describe("a row with a stored unit's name", () => {
  it("becomes a second unit if the uploader says so, and each list then finds its own", async () => {
    await load(first);
    await load(second, { [await readQuestion(second)]: "distinct" });
    expect(await listAccess()).toEqual(["Ea Kar: tin@eakar.example", "Krông Pắc: lua@tanlap.example"]);
    for (const rows of [first, second, `${second}\n${first}`]) expect(await load(rows)).toContain("không có gì để ghi");
  });

  it("corrects the unit if the uploader says so, and the answer fits no other row", async () => {
    await load(first);
    const answers = { [await readQuestion(second)]: "same" };
    await readQuestion(second.replace("tin@", "khac@"), answers);
    const preview = await load(second, answers);
    expect(preview).toContain("Địa chỉ: Krông Pắc → Ea Kar");
    expect(preview).toContain("Lê Văn Tín, tin@eakar.example");
    expect(await listUnits()).toHaveLength(1);
  });

  it("is queried if only the name connects a stranger to a unit with officers", async () => {
    expect(await readQuestion("HTX Pô Kô;;;Lê Văn Tín;;tin@eakar.example")).toMatch(/^identity-/u);
  });

  it("fills blanks, and corrects by tax code, without a question", async () => {
    await load("HTX Tân Lập;Krông Pắc;;;;");
    expect(await load(numbered)).toContain("Mã số đăng ký: (trống) → 6100000001");
    expect(await load(numbered.replace("6100000001", "6.100.000.001"))).toContain("không có gì");
    await load(numbered.replace("Krông Pắc", "Ea Kar"));
    expect(await listAccess()).toEqual(["Ea Kar: lua@tanlap.example"]);
  });

  it("gets a warning in another spelling", async () => {
    await load("HTX Nông nghiệp Tân Kỳ;Ea Kar;;;;");
    expect(await load("Hop tac xa nong nghiep Tan Ky;Ea Kar;;;;")).toContain("Tên viết khác");
    expect(await listUnits()).toMatchObject([{ name: "HTX Nông nghiệp Tân Kỳ" }]);
    expect(await load("HTX NN Tân Kì;Ea Kar;;;;")).toContain("“HTX NN Tân Kì” và “HTX Nông nghiệp Tân Kỳ”");
  });

  it("gives the alliance no officer", async () => {
    const alliance = await deps.registry.findAllianceByProvince("Kon Tum", today());
    const { page } = await lists.upload("lan", toFile(`${alliance?.name};;;A Tín;;tin@eakar.example`));
    expect(page).toContain("không thêm hay sửa được Liên minh");
  });
});

describe.each(["name", "tax code", "id"])("an old list that finds its unit by %s", (key) => {
  let old: Parameters<typeof load>[0];
  beforeEach(async () => {
    old = key === "name" ? first : numbered;
    await load(old);
    if (key === "id") old = await listUnits();
  });

  async function expectSkipped(text: string) {
    const before = await listUnits();
    expect(await load(old)).toMatch(new RegExp(`Bỏ qua: ${text}.*HTX Tân \\S+ \\(ô \\w2\\)`, "su"));
    expect(await listUnits()).toEqual(before);
  }

  it("skips a corrected address, a dismissed officer and erased contact data", async () => {
    const person = await findLua();
    const correct = (email: string) =>
      deps.registry.saveEdit({ people: [{ ...person, email }] }, { ...bySystem, kind: "corrected" });
    await correct("moi@tanlap.example");
    await expectSkipped("địa chỉ thư đã được thay");
    await correct(person.email);
    const { organisationId } = await dismissLua();
    await expectSkipped("người đã thôi vai trò");
    await deps.personalData.erase({
      ...bySystem,
      email: person.email,
      person,
      unitIds: [organisationId],
    });
    await expectSkipped("địa chỉ thư đã được thay hoặc xóa");
    expect(await load("HTX Tân Lập;;;Y Lụa;912345678;")).toContain("Điện thoại: vẫn là (trống)");
  });

  it("skips corrected facts and a merged unit", async () => {
    await editUnit({
      name: "HTX Tân Tiến",
      place: "Ea Phê",
      registrationNumber: "6100000009",
      representative: "A Blong",
      phone: "",
    });
    await expectSkipped("thông tin đã được sửa");
    await editUnit({ until: today(), heir: "HTX Pô Kô" });
    await expectSkipped("đơn vị đã sáp nhập");
    deps.setNow(new Date(Date.parse(deps.clock.now()) + 86_400_000).toISOString());
    await expectSkipped("đơn vị đã sáp nhập");
    expect(await listUnits()).toEqual([]);
  });
});

it("is outdated if a new officer's address changes after the preview", async () => {
  await load(first);
  const { path } = await lists.upload("lan", toFile(first.replace("Tân Lập", "Ea Phê")));
  const person = { ...(await findLua()), email: "moi@tanlap.example" };
  await deps.registry.saveEdit({ people: [person] }, { ...bySystem, kind: "corrected", facts: { person: person.id } });
  expect((await lists.review("lan", path, "Rà soát")).status).toBe(409);
});

it("is not outdated by an award that the province confirms after the preview", async () => {
  const { path } = await lists.upload("lan", toFile(first));
  await confirmEarlierAwards(deps, 1);
  expect((await lists.review("lan", path, "Rà soát")).status).toBe(303);
});

it("keeps a sheet's correction when an old registry file is loaded again", async () => {
  const organisations = await deps.registry.findOrganisations(["htx-khac"]);
  await load([{ id: "htx-khac", until: today() }]);
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  expect(await deps.registry.findOrganisation("htx-khac")).toMatchObject({ until: today() });
});

it("names every new officer of a long list, page by page", async () => {
  const rows = Array.from({ length: 201 }, (_, index) => `HTX Số ${index};;;Y Lụa;;y${index}@htx.example`);
  const { path } = await lists.upload("lan", toFile(rows.join("\n")));
  const { page } = await lists.review("lan", path);
  expect(page.match(/@htx\.example/gu)).toHaveLength(200);
  expect(page).toContain("?after=1");
  expect((await lists.review("lan", path, undefined, "after=1")).page).toContain("y200@htx.example");
});
