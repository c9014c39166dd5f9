import { expect, it, onTestFinished } from "vitest";
import { loadRegistry } from "#functions/registry/import/load-registry.handler.ts";
import { listIgnoredKeys } from "#schemas/registry/ignored-keys.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { Season } from "#schemas/registry/registry.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

const [season] = sampleRegistry.seasons;
const mistyped = { ...season!, awards: ["FLAG_VCA", "MERIT_CHIAR"] };

it("a registry file with a mistyped award is refused, and the award is named", () => {
  const { error } = RegistryFile.safeParse({ seasons: [mistyped] });
  expect(error?.issues).toMatchObject([
    { path: ["seasons", 0, "awards", 1], message: 'there is no award "MERIT_CHIAR"' },
  ]);
});

it("a season already stored with a mistyped award still parses", () => {
  expect(Season.parse(mistyped).awards).toContain("MERIT_CHIAR");
});

async function openFixture() {
  const deps = await storedFixture();
  onTestFinished(deps.close);
  return deps;
}

const unit = { id: "htx-moi", kind: "cooperative", name: "HTX Mới", province: "Kon Tum", from: "2020-01-01" };
const award = { organisationId: "htx-po-ko", award: "MEDAL_COOP", year: 2015, nominee: "Y Hoa\u200f" };

it("the texts of a registry file are cleaned as those of a form", async () => {
  const deps = await openFixture();
  const file = RegistryFile.parse({
    organisations: [{ ...unit, name: "HTX\u202e  Mới".normalize("NFD"), place: "xã Ia\tChim\u200f" }],
    people: [{ id: "moi", name: "A Mới\u200f", email: "moi@mau.example", phone: "\u202b0912345678" }],
    pastAwards: [award],
  });
  await loadRegistry(deps, file);
  expect(await deps.registry.findOrganisation(unit.id)).toMatchObject({ name: "HTX Mới", place: "xã Ia Chim" });
  expect(await deps.registry.findPerson("moi")).toMatchObject({ name: "A Mới", phone: "0912345678" });
  expect(await deps.registry.listPastAwards("htx-po-ko")).toContainEqual(expect.objectContaining({ nominee: "Y Hoa" }));
});

it("a name without a visible character is refused, and its place is named", async () => {
  const deps = await openFixture();
  const file = RegistryFile.parse({ organisations: [{ ...unit, name: "\u200f" }] });
  await expect(loadRegistry(deps, file)).rejects.toThrow("organisations[0].name");
  expect(await deps.registry.findOrganisation(unit.id)).toBeUndefined();
});

it("an award that an earlier release stored uncleaned is not added again", async () => {
  const deps = await openFixture();
  const file = RegistryFile.parse({ pastAwards: [award] });
  await deps.importRegistryFile(file);
  await loadRegistry(deps, file);
  expect((await deps.registry.listPastAwards("htx-po-ko")).filter(({ year }) => year === 2015)).toHaveLength(1);
});

it("every key that the schema drops is named, at any depth", () => {
  const written = { organisations: [{ ...unit, adress: "xã Ia Chim" }], role: [] };
  expect(listIgnoredKeys(written, RegistryFile.parse(written))).toEqual([
    'the unknown key "organisations[0].adress" was ignored',
    'the unknown key "role" was ignored',
  ]);
});

it("only a seat whose unit or person is neither in the file nor stored is named", async () => {
  const deps = await openFixture();
  const seat = { role: "officer", organisationId: unit.id, personId: "hoa", from: "2020-01-01" };
  const roles = [
    seat,
    { ...seat, organisationId: "htx-po-ko", personId: "hao" },
    { ...seat, organisationId: "htx-mio" },
  ];
  const { warnings } = await loadRegistry(deps, RegistryFile.parse({ organisations: [unit], roles }));
  expect(warnings).toEqual([
    'roles[1] (officer) is held by the unknown person "hao"',
    'roles[2] (officer) is at the unknown unit "htx-mio"',
  ]);
});

it("a damaged name is loaded, and its place is named", async () => {
  const deps = await openFixture();
  const file = { organisations: [{ ...unit, name: "HTX M?i" }], pastAwards: [{ ...award, nominee: "Lê Th?" }] };
  const { warnings } = await loadRegistry(deps, RegistryFile.parse(file));
  expect(warnings).toEqual([
    'organisations[0].name of "htx-moi" has a question mark or garbled letters',
    "pastAwards[0].nominee has a question mark or garbled letters",
  ]);
  expect(await deps.registry.findOrganisation(unit.id)).toMatchObject({ name: "HTX M?i" });
});
