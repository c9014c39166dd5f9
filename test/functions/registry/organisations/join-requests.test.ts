// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { listOrganisations } from "#functions/registry/organisations/list-organisations.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

let deps: Awaited<ReturnType<typeof storedFixture>>;
const meter = inProcessReadMeter();

/** Every tenth applicant is in Kon Tum, the others in Gia Lai. */
const applicants = Array.from({ length: 300 }, (_, index) => ({
  name: `HTX ${index}`,
  province: index % 10 === 5 ? "Kon Tum" : "Gia Lai",
}));
const namesIn = (province: string) => applicants.filter((one) => one.province === province).map(({ name }) => name);

beforeAll(async () => {
  deps = await storedFixture(undefined, meter.through);
  for (const [number, { name, province }] of applicants.entries()) {
    const at = new Date(Date.parse("2022-10-01T01:00:00.000Z") + number * 60_000).toISOString();
    await deps.registry.saveJoinRequest({
      id: `o-${number}`,
      kind: "cooperative",
      name,
      province,
      from: "2022-10-01",
      predecessors: [],
      sample: false,
      joining: {
        personId: "hoa",
        position: "Giám đốc",
        unit: name,
        version: 1,
        at,
        due: "2022-10-17T09:59:59.999Z",
      },
    });
  }
});
afterAll(() => deps.close());

const loadRequestsSection = async (who: string, query: string) => {
  const request = aSignedInRequest(signedInAs(who), { query: new URLSearchParams(query) });
  const { body } = await withRequestCache(() => listOrganisations(deps, request));
  return parse(String(body)).querySelector("section[aria-labelledby=asking]");
};

/** Returns the names of all pending applicants that `who` sees, across all pages. */
const applicantsSeenBy = async (who: string) => {
  const seen: string[] = [];
  for (let query: string | undefined = ""; query !== undefined;) {
    const section = await loadRequestsSection(who, query);
    seen.push(...(section?.querySelectorAll("tbody th").map((name) => name.textContent) ?? []));
    const next = section
      ?.querySelectorAll("a")
      .find(({ textContent }) => textContent === "Những đơn vị đăng ký sau đó");
    query = next?.getAttribute("href")?.split(/[?#]/)[1]?.replaceAll("&amp;", "&");
  }
  return seen;
};

it("shows a reviewer the province's join requests and the desk all of them, oldest first", async () => {
  expect(await applicantsSeenBy("lan")).toEqual(namesIn("Kon Tum"));
  expect(await applicantsSeenBy("desk")).toEqual(applicants.map(({ name }) => name));
});

it("reads no other province's requests for a reviewer, and one page at a time for the desk", async () => {
  for (const who of ["lan", "desk"])
    expect((await meter.measure(() => loadRequestsSection(who, ""))).items).toBeLessThanOrEqual(50);
});

it("moves a pending request to the successor province", async () => {
  const [first] = (await deps.registry.listUnansweredJoinRequests(["Kon Tum"])).items;
  await deps.registry.saveMergerEffects([{ ...first!, province: "Gia Lai" }]);
  expect((await applicantsSeenBy("lan"))[0]).toBe(namesIn("Kon Tum")[1]);
  await deps.registry.saveMergerEffects([first!]);
  expect(await applicantsSeenBy("lan")).toEqual(namesIn("Kon Tum"));
});

it("finds requests that predate the per-province index after the next registry load", async () => {
  const table = dynamoWorkTable(localConfig.tables.work);
  const oldIndexKeys = { placePK: "BEFORE", placeSK: "BEFORE" };
  await table.write([{ remove: keys.registryLayout() }, { at: keys.organisation("o-5"), set: oldIndexKeys }]);
  expect(await applicantsSeenBy("lan")).not.toContain("HTX 5");
  await deps.importRegistryFile(RegistryFile.parse({}));
  expect(await applicantsSeenBy("lan")).toEqual(namesIn("Kon Tum"));
});
