import { afterAll, beforeAll, expect, it } from "vitest";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { buildStaffWorkbook } from "#functions/registry/import/staff/staff-table.rules.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { listOrganisations } from "#functions/registry/organisations/list-organisations.handler.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest, aPageRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

const ownAlliance = { name: "Liên minh HTX tỉnh Kon Tum", province: "Kon Tum" };
const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof storedFixture>>;
beforeAll(async () => {
  const roles = sampleRegistry.roles.filter(({ personId }) => ["admin", "lan"].includes(personId));
  deps = await storedFixture({ ...sampleRegistry, roles, seasons: [] }, meter.through);
  await deps.ownAlliance.save(ownAlliance);
});
afterAll(() => deps.close());

/** In a province, the administrator is often the reviewer too. */
function aProvinceRequest() {
  const { person, seats } = signedInAs("admin");
  const request = aSignedInRequest({ person, seats: [...seats, ...signedInAs("lan").seats] });
  return { ...request, pageContext: { ...request.pageContext, ownAlliance } };
}

it("ends the setup task with the province's first season, and asks for no national seat", async () => {
  const readHome = async () => parsePage(await showHome(deps, aProvinceRequest())).text;
  expect(await readHome()).toContain("Hoàn tất thiết lập");
  await deps.importRegistryFile(RegistryFile.parse({ seasons: [aProvincialSeason()] }));
  expect(await readHome()).not.toMatch(/\d việc chờ/u);
  // The digest counts these rows, and has no page context.
  expect((await loadTasks(deps, signedInAs("admin"))).rows).toEqual([]);
  // The session takes the twentieth.
  expect((await meter.measure(readHome)).requests).toBeLessThan(20);
});

it("reports no national vacancy, season or cluster in the registry", async () => {
  const { text } = parsePage(await showRegistry(deps, aProvinceRequest()));
  expect(text).not.toMatch(/[1-9]\d* còn trống|Không có đợt nào|Cụm thi đua/u);
});

it("starts the list of units and a new unit in that province", async () => {
  const request = { ...aProvinceRequest(), params: { organisation: "new" } };
  for (const show of [listOrganisations, editOrganisation])
    expect(String((await show(deps, request)).body).match(/(?<= selected[^>]*>)[^<]+/gu)).toEqual(["Kon Tum"]);
});

it("offers no check of decisions on the front page, and says so on that page", async () => {
  const national = aPageRequest();
  const request = { ...national, pageContext: { ...national.pageContext, ownAlliance } };
  expect(parsePage(await showHome(deps, national)).html).toContain('action="/verify"');
  const { html, text } = parsePage(await showHome(deps, request));
  expect(html).not.toMatch(/"\/verify|"\/nominees/u);
  expect(text).toContain(ownAlliance.name);
  const unknown = await verifyDecision(deps, { ...request, params: { number: "45", year: "2022" } });
  expect(parsePage(unknown).text).toContain(`không kiểm tra được văn bản của ${ownAlliance.name}`);
});

it("has a staff template with only the province's reviewers", () => {
  const alliances = sampleRegistry.organisations.filter(({ kind }) => kind.endsWith("alliance"));
  const [list] = buildStaffWorkbook(alliances, [], ownAlliance.province).sheets;
  const reviewer = [ownAlliance.name, registryMessages.vi.roleNames.reviewer];
  expect(list?.rows.map((row) => row.slice(1, 3))).toEqual([reviewer, reviewer]);
});

it("names the province, not the national Alliance, on its administrator's home page", async () => {
  const { text } = parsePage(await showHome(deps, aProvinceRequest()));
  expect([text.split(ownAlliance.name).length - 1, text.includes("LMHTXVN")]).toEqual([1, false]);
});
