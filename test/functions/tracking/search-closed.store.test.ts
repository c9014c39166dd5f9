// @module-tag premerge

import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { indexClosedNames } from "#functions/adapters/dynamodb/migrations/index-names.ts";
import { Lookup } from "#functions/adapters/dynamodb/search/lookup-rows.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let restore: () => void;
beforeAll(async () => {
  deps = await deskFixture();
});
beforeEach(() => {
  restore = deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => deps.close());

const table = () => dynamoWorkTable(localConfig.tables.work);
const nominee = { kind: "individual", name: "Lê Thị Mai", organisationId: "htx-po-ko" } as const;
const aDossier = (number: number, fields: Partial<Nomination> = {}) =>
  aNominationInStage(deps.clock.now(), ["decision"], { id: anId("n", number), nominee, ...fields });
const change = (before: Nomination, fields: Partial<Nomination>) =>
  deps.nominations.save({ before, after: { ...before, ...fields }, events: [] });
const close = async (number: number, fields: Partial<Nomination>) =>
  change(await deps.nominations.save({ after: aDossier(number), events: [] }), { state: "closed", ...fields });
const search = async (q: string, who = "desk") =>
  parsePage(await searchDossiers(deps, aSignedInRequest(signedInAs(who), { query: new URLSearchParams({ q }) })));
const findIds = async (name: string, allianceIds?: string[]) =>
  (await deps.nominations.searchByNominee(name, allianceIds)).items.map(({ id }) => id);
const ids = (...numbers: number[]) => numbers.map((number) => anId("n", number));
const assignedToGiaLai = { role: "reviewer", organisationId: "lm-gia-lai" } as const;

describe("a closed dossier", () => {
  it.each(["Lê Thị Mai", "le mai", "Mai"])("is found by “%s”, with its outcome and decision", async (q) => {
    await close(1, { ending: "decided", decisionNumber: "03/QĐ-LMHTXVN" });
    for (const who of ["desk", "lan"])
      expect((await search(q, who)).text).toMatch(/Lê Thị Mai.*Đã có quyết định khen thưởng Quyết định 03\/QĐ/u);
    expect((await search(q, "binh")).text).toContain("Không thấy");
  });

  it("comes after the open ones, newest first", async () => {
    await close(1, { ending: "decided", since: "2020-05-01T00:00:00.000Z" });
    await close(2, { ending: "not-chosen" });
    await deps.nominations.save({ after: aDossier(3), events: [] });
    expect(await findIds("Lê Thị Mai")).toEqual(ids(3, 2, 1));
  });

  it("expires a year after its closing, unless it was awarded", async () => {
    await close(1, { ending: "decided" });
    await close(2, { ending: "rejected" });
    const rows = await table().queryAll(Lookup, { partition: "SEARCH-CLOSED#ma" });
    expect(rows.map(({ ttl }) => ttl)).toEqual([undefined, Date.parse("2023-10-10T03:00:00Z") / 1000]);
  });

  it("is not found if it was a discarded draft", async () => {
    const draft = await deps.nominations.save({
      after: aDossier(1, { state: "draft", dossierVersion: 0 }),
      events: [],
    });
    await change(draft, { state: "closed", ending: "withdrawn" });
    expect(await findIds("Mai")).toEqual([]);
  });
});

it("lists this year's and last year's dossier for a bare number", async () => {
  await deps.nominations.save({ after: aDossier(1, { createdAt: "2021-12-01T03:00:00.000Z" }), events: [] });
  await deps.nominations.save({ after: aDossier(2), events: [] });
  expect((await search("0001")).text).toMatch(/22-0001.*21-0001/u);
  expect((await search("0001", "binh")).text).toContain("Không có hồ sơ nào mang mã này");
});

it("lets a reviewer find and open another province's dossier only while it is assigned to them", async () => {
  const open = () => showDossier(deps, aSignedInRequest(signedInAs("binh"), { params: { id: anId("n", 1) } }));
  const assigned = await change(await deps.nominate(1, { nominee }), { holder: assignedToGiaLai });
  for (const who of ["binh", "lan"]) expect((await search("Lê Thị Mai", who)).text).toContain("22-0001");
  expect(parsePage(await open()).headings).toContain("Lê Thị Mai");

  await change(assigned, { holder: { role: "desk", organisationId: "lm-kon-tum" }, current: 1 });
  expect(await findIds("Lê Thị Mai", ["lm-gia-lai"])).toEqual([]);
  await expect(open()).rejects.toMatchObject({ name: "NotFound" });
});

it("indexes what an earlier release closed, assigned or corrected, but no expired refusal", async () => {
  const old = "2020-05-01T00:00:00.000Z";
  const stored = [
    aDossier(1, { state: "closed", ending: "decided", since: old, decisionId: anId("d", 1) }),
    aDossier(2, { state: "closed", ending: "rejected", since: old }),
    aDossier(3, { state: "closed", ending: "rejected" }),
    aDossier(4, { holder: assignedToGiaLai }),
  ];
  const changes = [{ nominationId: anId("n", 1), part: "name", from: nominee.name, to: "Lê Thị Hoài" }];
  const amendment = { by: anId("d", 2), act: "correct", number: 2, date: "2020-06-01", nominationIds: ids(1), changes };
  await table().write([
    ...stored.map((one) => ({ put: { ...keys.nomination(one.id), ...one } })),
    { put: { ...keys.decision(anId("d", 1)), amendedBy: [amendment] } },
  ]);
  for (let run = 0; run < 2; run += 1) {
    await indexClosedNames({ table: table(), clock: deps.clock }, stored);
    expect(await findIds("Lê Thị Mai")).toEqual(ids(4, 3, 1));
    expect(await findIds("Lê Thị Mai", ["lm-gia-lai"])).toEqual(ids(4));
    expect(await findIds("Hoài")).toEqual(ids(1));
  }
});
