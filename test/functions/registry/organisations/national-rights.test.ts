// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { listNominations } from "#functions/api/list-nominations.ts";
import { showNomination } from "#functions/api/show-nomination.ts";
import { listProvinceOfficers } from "#functions/campaigns/announcements/province-officers.ts";
import { matchesDeskFilter, parseDeskFilter } from "#functions/desk/board/desk-filter.rules.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { answerJoinRequestAsManager } from "#functions/registry/join/answer-as-manager.handler.ts";
import { previewMergeEffects } from "#functions/registry/merge/merge-effects.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { listOrganisations } from "#functions/registry/organisations/list-organisations.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { buildProvinceTasks } from "#functions/registry/setup/province-setup.rules.ts";
import { buildSetupTasks } from "#functions/registry/setup/setup.rules.ts";
import { findDecisions } from "#functions/tracking/search/find-decisions.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Decision } from "#schemas/decision.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { visitNational } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { registrySheetDriver } from "../import/registry-sheet-fixture.ts";

const today = "2022-10-10";
const from = "2020-01-01";
const province = "Kon Tum";

/** Lan reviews for Kon Tum, where both units have their address. */
const cooperative = {
  id: "htx-sam",
  kind: "cooperative",
  name: "HTX Sâm Núi",
  registrationNumber: "6100000001",
  place: "xã Tu Mơ Rông",
  officer: { id: "blong", name: "A Blong", email: "blong@sam.example" },
  allianceId: "lm-kon-tum",
  dossierNumber: 1,
} as const;
const college = {
  id: "truong-tay-nguyen",
  kind: "unit",
  name: "Trường Cao đẳng Tây Nguyên",
  registrationNumber: "6100000002",
  place: "phường Duy Tân",
  officer: { id: "thu", name: "Lê Thị Thu", email: "thu@truong.example" },
  allianceId: nationalAllianceId,
  dossierNumber: 2,
} as const;
const units = [cooperative, college];
type Unit = (typeof units)[number];

const registry = RegistryFile.parse({
  ...sampleRegistry,
  organisations: [
    ...sampleRegistry.organisations,
    ...units.map(({ id, kind, name, registrationNumber, place }) => {
      return { id, kind, name, registrationNumber, place, province, from };
    }),
  ],
  people: [...sampleRegistry.people, ...units.map(({ officer }) => officer)],
  roles: [
    ...sampleRegistry.roles,
    ...units.map(({ id, officer }) => ({ role: "officer", organisationId: id, personId: officer.id, from })),
  ],
});

const toNominee = ({ id, name }: Unit) => ({ kind: "collective", name, organisationId: id }) as const;
const dossierId = ({ dossierNumber }: Unit) => anId("n", dossierNumber);

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeAll(async () => {
  deps = await deskFixture(registry);
  for (const unit of units) {
    const current = unit === college ? 1 : 0;
    const { id: ownerId, allianceId } = unit;
    await deps.nominate(unit.dossierNumber, { ownerId, allianceId, current, nominee: toNominee(unit) });

    const [at, due] = [deps.clock.now(), "2022-10-17T09:59:59.999Z"];
    const joining = { personId: "khac", position: "Giám đốc", unit: unit.name, version: 1, at, due };
    const applicant = { id: `like-${unit.id}`, kind: "cooperative", name: unit.name, province, from, joining } as const;
    await deps.registry.saveJoinRequest({ ...applicant, predecessors: [], sample: false });
  }
});
afterAll(() => deps.close());

const visit = (details?: Parameters<typeof visitNational>[1]) => visitNational("lan", details);
const readText = async (reply: Promise<Reply>) => parsePage(await reply).text;
const search = (q: string, who = "lan") =>
  readText(searchDossiers(deps, visitNational(who, { query: new URLSearchParams({ q }).toString() })));

async function callApi(operation: ReturnType<typeof showNomination>, params: object, who = "lan"): Promise<string> {
  return JSON.stringify(
    await operation.serve({ params: { ...params }, viewer: () => Promise.resolve(signedInAs(who)) }),
  );
}

async function previewRow(row: Record<string, string>): Promise<string> {
  const sheet = registrySheetDriver(deps);
  const { path, page } = await sheet.upload("lan", [row]);
  return path === "" ? page : (await sheet.review("lan", path)).page;
}

const addUnit = (form: Record<string, string>) => {
  const details = { kind: "cooperative", province, ...form };
  return editOrganisation(deps, visit({ params: { organisation: "new" }, form: details }));
};

function searchDecision() {
  const awardees = units.map((unit) => ({ nominationId: dossierId(unit), nominee: toNominee(unit), province }));
  const decision = { id: anId("d", 1), date: today, state: "published", awardees } as Decision;
  vi.spyOn(deps.decisions, "findByNumber").mockResolvedValueOnce(decision);
  return findDecisions(deps, signedInAs("lan"), "03/2022/QĐ-LMHTXVN");
}

describe("a reviewer, at a national unit with an address in her province", () => {
  it.each<[string, (unit: Unit) => Promise<unknown>]>([
    ["its page", ({ id }) => editOrganisation(deps, visit({ params: { organisation: id } }))],
    ["an appointment", ({ id }) => appointPerson(deps, visit({ params: { organisation: id } }))],
    ["the end of a role", ({ id }) => endRole(deps, visit({ params: { organisation: id, role: "officer" } }))],
    ["its officer's record", ({ officer }) => correctPerson(deps, visit({ params: { person: officer.id } }))],
    ["a dossier to write for it", ({ id }) => startNomination(deps, visit({ query: `unit=${id}` }))],
    ["its earlier awards", ({ id }) => enterAward(deps, visit({ params: { unit: id } }))],
    ["its dossier", (unit) => showDossier(deps, visit({ params: { id: dossierId(unit) } }))],
    ["its dossier in the API", (unit) => callApi(showNomination(deps), { id: dossierId(unit) })],
  ])("cannot open %s, as she can for a cooperative", async (_what, open) => {
    await open(cooperative);
    await expect(open(college)).rejects.toThrow(NotFound);
  });

  it.each<[string, () => Promise<unknown>]>([
    [
      "end its officer's role",
      () => {
        const form = { from: college.officer.id, reason: "Đã chuyển công tác" };
        return endRole(deps, visit({ params: { organisation: college.id, role: "officer" }, form }));
      },
    ],
    [
      "change its officer's address",
      () => {
        const form = { name: college.officer.name, email: "moi@kontum.example", reason: "Đổi hộp thư mới" };
        return correctPerson(deps, visit({ params: { person: college.officer.id }, form }));
      },
    ],
  ])("cannot %s", async (_what, act) => {
    await withoutWrites(deps, () => expect(act()).rejects.toThrow(NotFound));
  });

  it.each<[string, (unit: Unit) => Promise<string>, (unit: Unit) => string]>([
    ["the list of units", () => readText(listOrganisations(deps, visit())), ({ officer }) => officer.name],
    [
      "that list's search",
      ({ name }) => readText(listOrganisations(deps, visit({ query: `q=${name}` }))),
      ({ officer }) => officer.name,
    ],
    ["a search for its name", ({ name }) => search(name), ({ officer }) => officer.name],
    ["a search for its tax code", ({ registrationNumber }) => search(registrationNumber), ({ name }) => name],
    ["a search for its officer", ({ officer }) => search(officer.email), ({ name }) => name],
    ["the API's list", () => callApi(listNominations(deps), { province }), dossierId],
    ["her download", async () => JSON.stringify(await registrySheetDriver(deps).download("lan")), ({ id }) => id],
    ["a row with its name", ({ name }) => previewRow({ name, place: "xã Khác" }), ({ officer }) => officer.email],
    [
      "a row with its tax code",
      ({ registrationNumber: number }) => previewRow({ name: "HTX Tên Khác", number }),
      ({ name }) => name,
    ],
    [
      "a new unit with its tax code",
      ({ registrationNumber }) => readText(addUnit({ name: "HTX Tên Khác", registrationNumber })),
      ({ place }) => place,
    ],
    [
      "a request to join under its name",
      ({ id }) => readText(answerJoinRequestAsManager(deps, visit({ params: { organisation: `like-${id}` } }))),
      ({ officer }) => officer.name,
    ],
    [
      "the recipients of her announcements",
      async () => JSON.stringify(await listProvinceOfficers(deps, province)),
      ({ officer }) => officer.email,
    ],
  ])("does not meet it in %s, as she meets a cooperative", async (_where, read, mark) => {
    expect(await read(cooperative)).toContain(mark(cooperative));
    expect(await read(college)).not.toContain(mark(college));
  });

  it("does not count its dossier among her province's in a searched decision", async () => {
    const dossiers = [{ nomination: { id: dossierId(cooperative) } }];
    expect(await searchDecision()).toMatchObject([{ dossiers, dossierCount: 1 }]);
  });

  it("is no second person for its roles", async () => {
    const listApprovers = async ({ id }: Unit) => {
      const by = { personId: "admin", name: "Trần Quản" };
      const approvers = await findSecondApprovers(deps, { seat: { role: "officer", organisationId: id }, by });
      return approvers.map(({ person }) => person.id);
    };
    expect([await listApprovers(cooperative), await listApprovers(college)]).toEqual([["lan", "desk"], ["desk"]]);
  });

  it("cannot give its tax code to another unit by a list", async () => {
    const page = await previewRow({ name: "HTX Tên Khác", number: college.registrationNumber });
    expect(page).toContain("Mã số này là của đơn vị khác");
  });
});

describe("a national unit, for the national office", () => {
  it.each([college.name, `${college.name}, ${province}`])("is found and labelled by a search for %s", async (text) => {
    expect(await search(text, "desk")).toContain(`${college.name}, Cơ quan, đơn vị trực thuộc`);
  });

  it("is in the whole country's download, and in no province's", async () => {
    const listIds = async (query: string) =>
      (await registrySheetDriver(deps).download("desk", query)).map(({ id }) => id);
    expect(await listIds("")).toContain(college.id);
    expect(await listIds(`province=${province}`)).not.toContain(college.id);
  });

  it("joins no province's bloc by a list", async () => {
    const rows = [cooperative, college].map(({ id }) => ({ id, bloc: "Khối 1" }));
    expect((await registrySheetDriver(deps).upload("desk", rows)).page).toContain("không vào khối của tỉnh");
  });

  it("is filed apart on the board, while the API's filter matches its address", async () => {
    const dossier = await deps.nomination(college.dossierNumber);
    const isOnBoard = (text: string) =>
      matchesDeskFilter(dossier, parseDeskFilter(new URLSearchParams({ province: text })), deps.clock.now());
    expect([isOnBoard(province), isOnBoard("trực thuộc")]).toEqual([false, true]);

    for (const params of [{ list: "open" }, { list: "all", season: dossier.seasonId }])
      expect(await callApi(listNominations(deps), { ...params, province }, "desk")).toContain(dossier.id);
  });

  it("is not among the cooperatives that a merger's preview counts", async () => {
    const [merged, successor] = await Promise.all(["lm-kon-tum", "lm-gia-lai"].map(deps.registry.findOrganisation));
    const inProvince = registry.organisations.filter((one) => one.province === province && one.kind === "cooperative");
    expect(await previewMergeEffects(deps, successor!, [merged!])).toMatchObject({ cooperatives: inProvince.length });
  });

  it("needs no reviewer on the setup checklist, and is no province's list", () => {
    const alliances = registry.organisations.filter(({ id }) => id === "lm-kon-tum");
    const state = {
      day: today,
      year: 2022,
      seats: [],
      clusters: [],
      seasons: [],
      alliances,
      legalRegister: buildLegalRegister([]),
      helpLine: undefined,
      sampleSeal: false,
      officers: registry.organisations.filter(({ id }) => id === college.id),
      administrator: signedInAs("admin").person,
    };
    const setup = { now: deps.clock.now(), alliance: alliances[0]!, holders: [], blocs: [], seasons: [] };
    expect(buildSetupTasks(state).find(({ name }) => name === "officers")).toMatchObject({ done: true, lacking: [] });
    expect(buildProvinceTasks(state, setup).find(({ name }) => name === "list")).toMatchObject({ done: false });
  });
});
