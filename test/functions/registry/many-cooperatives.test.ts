// @module-tag long

import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { admitLate } from "#functions/campaigns/late/admit-late.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { editCluster } from "#functions/registry/clusters/edit-cluster.handler.ts";
import { answerJoinRequestAsManager } from "#functions/registry/join/answer-as-manager.handler.ts";
import { requestToJoin } from "#functions/registry/join/request-to-join.handler.ts";
import { mergeAlliances } from "#functions/registry/merge/merge-alliances.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { listOrganisations } from "#functions/registry/organisations/list-organisations.handler.ts";
import { correctPerson } from "#functions/registry/people/correct-person.handler.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { showSection } from "#functions/registry/show/show-section.handler.ts";
import { enterRegulation } from "#functions/registry/vote-regulations/enter-regulation.handler.ts";
import { openSeason } from "#functions/seasons/open-season.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter, type ReadMetrics } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registrySheetDriver } from "./import/registry-sheet-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
const meter = inProcessReadMeter();

beforeAll(async () => {
  deps = await storedFixture(undefined, meter.through);
  const year = { campaignId: "phong-trao", name: "Phong trào", year: 2022, pledge: "Cam kết." };
  await deps.registry.launchCampaignYear(
    { ...year, id: campaign, until: "2022-12-01", openedAt: deps.clock.now() },
    undefined,
    { actor: { kind: "system" }, facts: {} },
  );
});
afterAll(() => deps.close());

const total = 3000;
const pad4 = (index: number) => String(index).padStart(4, "0");
const from = "2020-01-01";

/** Builds a registry file of `count` Kon Tum cooperatives, each with an officer. */
const buildCooperatives = (first: number, count: number) => {
  const numbers = Array.from({ length: count }, (_, index) => pad4(first + index));
  return RegistryFile.parse({
    organisations: numbers.map((index) => ({
      id: `htx-${index}`,
      kind: "cooperative",
      name: `HTX Măng Đen ${index}`,
      from,
      province: "Kon Tum",
    })),
    people: numbers.map((index) => ({
      id: `y-${index}`,
      name: `Y ${index} Lụa`,
      email: `y${index}@mang-den.example`,
    })),
    roles: numbers.map((index) => ({
      role: "officer",
      organisationId: `htx-${index}`,
      personId: `y-${index}`,
      from,
    })),
  });
};

const pages = {
  registry: (query = "") => renderPage((request) => showRegistry(deps, request), query),
  list: (query = "") => renderPage((input) => listOrganisations(deps, input), query),
};
const renderPage = async (
  page: (request: ReturnType<typeof aSignedInRequest>) => Promise<{ body: unknown }>,
  query: string,
): Promise<ReturnType<typeof parse>> => {
  const reply = await page(
    aSignedInRequest(signedInAs("admin"), {
      query: new URLSearchParams(`province=Kon+Tum&${query}`),
    }),
  );
  return parse(String(reply.body));
};

const campaign = "c-0000000000000001";
const searchLateAdmission = (search: string) =>
  admitLate(
    deps,
    aSignedInRequest(signedInAs("desk"), {
      params: { campaign },
      query: new URLSearchParams(`q=${search}`),
    }),
  );

const adminRequest = (overrides: Parameters<typeof aSignedInRequest>[1]) =>
  aSignedInRequest(signedInAs("admin"), overrides);
const organisation = "htx-0007";

/** Returns a loader for every measured registry page, by name. */
const pageLoaders = (
  lists: ReturnType<typeof registrySheetDriver>,
): Readonly<Record<string, () => Promise<unknown>>> => ({
  registry: () => showRegistry(deps, aSignedInRequest(signedInAs("desk"))),
  "registry, role holders": () => showSection(deps, adminRequest({ params: { subject: "roles" } })),
  "registry, an officer": () => pages.registry("q=Y+0007+L%E1%BB%A5a"),
  "registry, officers of one name": () => pages.registry("q=lua"),
  list: () => pages.list(),
  "list, by name": () => pages.list("q=den+0007"),
  "list, of many": () => pages.list("q=mang+den"),
  unit: () => editOrganisation(deps, adminRequest({ params: { organisation } })),
  "new unit": () => editOrganisation(deps, adminRequest({ params: { organisation: "new" } })),
  "a unit's people": () => appointPerson(deps, adminRequest({ params: { organisation } })),
  officer: () => correctPerson(deps, adminRequest({ params: { person: "y-0007" } })),
  "who decides": () => correctPerson(deps, adminRequest({ params: { person: "chu-tich" } })),
  "hand over": () => handOverRole(deps, adminRequest({ params: { role: "officer", organisation } })),
  log: () => showSeatLog(deps, adminRequest({})),
  cluster: () => editCluster(deps, adminRequest({ params: { year: "2022", cluster: "tay-nguyen" } })),
  season: () => openSeason(deps, adminRequest({ query: new URLSearchParams("like=") })),
  merger: () => mergeAlliances(deps, adminRequest({})),
  "rule of votes": () => enterRegulation(deps, adminRequest({})),
  "admit late, a unit": () => searchLateAdmission("HTX+Mang+Den+0007"),
  "admit late, an officer of a common name": () => searchLateAdmission("lua"),
  sheet: () => lists.page("admin"),
  join: () => requestToJoin(deps, aPageRequest()),
});

/** Measures the database reads of each page. */
const measurePages = async (): Promise<Readonly<Record<string, ReadMetrics>>> => {
  const found: Record<string, ReadMetrics> = {};
  for (const [name, loadPage] of Object.entries(pageLoaders(registrySheetDriver(deps)))) {
    // A warm function reads less, so all measurements are warm.
    await withRequestCache(loadPage);
    found[name] = await meter.measure(() => withRequestCache(loadPage));
  }
  return found;
};

const budget = { ...pageReadBudget, items: 350 };

describe("the registry's pages with many cooperatives, in order", { shuffle: false }, () => {
  it("make as few database requests for thousands of units as for ten", async () => {
    await deps.importRegistryFile(buildCooperatives(0, 10));
    const few = await measurePages();
    await deps.importRegistryFile(buildCooperatives(10, total - 10));
    for (const [name, { requests, items }] of Object.entries(await measurePages())) {
      expect([name, requests]).toEqual([name, few[name]?.requests]);
      expect(requests, name).toBeLessThanOrEqual(budget.requests);
      expect(items, name).toBeLessThanOrEqual(budget.items);
    }
  });

  it("check for a duplicate unit by name lookup, not by a scan", async () => {
    const joinRequest = {
      personId: "y-mai",
      unit: "HTX Mang Den 0007",
      position: "Giám đốc",
      version: 1,
    };
    const [at, due] = ["2022-10-10T01:00:00.000Z", "2022-10-17T09:59:59.999Z"];
    const [unit] = buildCooperatives(7, 1).organisations;
    await deps.registry.saveJoinRequest(
      {
        ...unit!,
        id: "htx-moi",
        name: joinRequest.unit,
        joining: { ...joinRequest, at, due, twin: unit!.id },
      },
      { people: [{ id: "y-mai", name: "Y Mai", email: "mai@mang-den.example" }] },
    );
    const form = new URLSearchParams({
      kind: "cooperative",
      name: "Hợp tác xã Măng Đen 0007",
      province: "Kon Tum",
      reason: "Bổ sung danh sách",
    });
    const pages = {
      "a unit's request": () => answerJoinRequestAsManager(deps, adminRequest({ params: { organisation: "htx-moi" } })),
      "entering a unit": () =>
        editOrganisation(deps, adminRequest({ method: "POST", params: { organisation: "new" }, form })),
    };
    for (const page of Object.values(pages)) {
      let reply: Reply | undefined;
      const measurePages = await meter.measure(async () => {
        reply = await withRequestCache(page);
      });
      expect(String(reply?.body)).toMatch(/htx-0007|HTX Măng Đen 0007/);
      expect(measurePages.items).toBeLessThanOrEqual(50);
    }
  });

  it("find an officer by name, unit or email address", async () => {
    for (const search of ["0123 lua", "HTX mang den 0123", "y0123@mang-den.example"]) {
      const found = (await pages.registry(`role=officer&q=${encodeURIComponent(search)}`))
        .querySelectorAll("section[aria-labelledby=roles] li")
        .map((row) => row.textContent);
      expect(found).toEqual([expect.stringContaining("HTX Măng Đen 0123")]);
    }
  });

  it("say when results are truncated, and find each result by a longer name", async () => {
    const truncationNotices = (page: ReturnType<typeof parse>) =>
      page.querySelectorAll("main p[role=status]").map(({ textContent }) => textContent);
    const list = await pages.list("q=mang+den");
    expect(list.querySelector("caption:not(.hidden)")?.textContent).toMatch(/^Kon Tum: \d+ trong số 3000 /);
    expect(truncationNotices(list)).toEqual([expect.stringContaining("gõ thêm tên")]);
    const officers = await pages.registry("role=officer&q=lua");
    expect(truncationNotices(officers)).toEqual([expect.stringContaining("gõ tên đầy đủ hơn")]);
    const units = parse(String((await searchLateAdmission("lua")).body));
    expect(truncationNotices(units)).toEqual([expect.stringContaining("gõ tên đầy đủ hơn")]);

    const name = encodeURIComponent("Hợp tác xã Măng Đen 2345");
    const found = [await pages.list(`q=${name}`), await pages.registry(`role=officer&q=${name}`)];
    for (const page of found) {
      const rows = page.querySelectorAll("main > table tbody th, .card h3");
      expect(rows.map(({ textContent }) => textContent)).toEqual(["HTX Măng Đen 2345"]);
      expect(truncationNotices(page)).toEqual([]);
    }
    // An officer whose whole name is a suffix of thousands of other names.
    const short = { id: "lua", name: "Lụa", email: "lua@mang-den.example" };
    const role = { role: "officer", organisationId: "htx-po-ko", personId: "lua", from };
    await deps.importRegistryFile(RegistryFile.parse({ people: [short], roles: [role] }));
    expect((await pages.registry("role=officer&q=lua")).textContent).toContain(short.email);
  });

  it("list every unit once across pages, sorted by name", async () => {
    const seen: string[] = [];
    for (let query: string | undefined = ""; query !== undefined;) {
      const page: ReturnType<typeof parse> = await pages.list(query);
      seen.push(...page.querySelectorAll("tbody th").map((name) => name.textContent));
      const next = page.querySelectorAll("main a").find((link) => link.textContent === "Các đơn vị tiếp theo");
      query = next?.getAttribute("href")?.split("?")[1]?.replaceAll("&amp;", "&");
    }
    const generated = seen.filter((name) => name.includes("Măng Đen"));
    expect(generated).toEqual(Array.from({ length: total }, (_, index) => `HTX Măng Đen ${pad4(index)}`));
  });
});
