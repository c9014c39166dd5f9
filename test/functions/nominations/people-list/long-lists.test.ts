// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import * as z from "zod";
import { retainPeopleLists } from "#functions/adapters/dynamodb/migrations/retain-people-lists.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { addCheckedFile } from "#functions/nominations/documents/files.rules.ts";
import { nominationIdForRow } from "#functions/nominations/people-list/people-list.rules.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";
import { aPerson, peopleListDriver } from "./people-list-fixture.ts";

const meter = inProcessReadMeter();
let deps: StoredFixture;
beforeAll(async () => {
  deps = await storedFixture(undefined, meter.through);
});
afterAll(() => deps.close());

/** Measures the database usage of submitting a list of people for a certificate of merit. */
const measureSubmission = async (season: string, people: number) => {
  const lists = peopleListDriver(deps);
  const rows = Array.from({ length: people }, (_, index) => aPerson(index));
  const merit = new URLSearchParams({ season, award: "MERIT_CHAIR" });
  const path = (await lists.upload("hoa", rows, merit)).location ?? "";
  const id = path.split("/").at(-1) ?? "";
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);
  const documents = getAward("MERIT_CHAIR").required.map((slot) => anAcceptedFile(id, slot));
  await deps.peopleLists.save((await deps.peopleLists.find(id))!, documents);
  await lists.request("hoa", path, {});
  const reads = await meter.measure(() => withRequestCache(() => lists.request("hoa", path)));
  expect(await deps.peopleLists.find(id)).toMatchObject({ state: "submitted", done: people });
  return reads;
};

it("a long list costs no more database work per person than a short one", async () => {
  const [few, many] = [await measureSubmission("dot-xuat", 12), await measureSubmission("nam-2022", 72)];
  for (const metric of ["requests", "items"] as const) expect(many[metric] / 72).toBeLessThan((1.2 * few[metric]) / 12);
});

it("a list whose members have papers of their own keeps to its budget, and counts those it has not checked", async () => {
  const lists = peopleListDriver(deps);
  const rows = Array.from({ length: 12 }, (_, index) => aPerson(300 + index));
  const path = (await lists.upload("hoa", rows)).location ?? "";
  const list = { id: path.split("/").at(-1) ?? "" };
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);
  for (const person of await deps.peopleLists.listPeople(list.id)) {
    const before = (await deps.nominations.find(nominationIdForRow(deps.hasher, list, person)))!;
    await deps.nominations.save({ before, ...addCheckedFile(before, [], anAcceptedFile(before.id, "evidence")) });
  }
  await deps.peopleLists.save((await deps.peopleLists.find(list.id))!, [anAcceptedFile(list.id, "submission-letter")]);
  deps.uploadInbox.add(`incoming/${list.id}/achievement-report/f-1123456789abcdef`, "bao-cao.pdf");
  await lists.request("hoa", path, {});

  const { requests } = await meter.measure(() => withRequestCache(() => lists.request("hoa", path)));
  expect(requests).toBeLessThanOrEqual(pageReadBudget.requests);
  const { text } = await lists.request("hoa", path);
  expect(text).toMatch(/chưa xem giấy tờ riêng của 7 hồ sơ.*sẽ tự nộp/u);
});

it("a list with nominations never expires, also one of an earlier release", async () => {
  const lists = peopleListDriver(deps);
  const path = (await lists.upload("hoa", [aPerson(200)])).location ?? "";
  const table = dynamoWorkTable(localConfig.tables.work);
  const readRows = () =>
    table.queryAll(z.looseObject({ PK: z.string(), SK: z.string() }), {
      partition: `PEOPLE-LIST#${path.split("/").at(-1)}`,
    });
  await lists.request("hoa", path, {});
  const rows = await readRows();
  expect(rows.map((row) => row["ttl"])).toEqual([undefined, undefined]);

  await table.write(rows.map((row) => ({ put: { ...row, ttl: 4e9 } })));
  await retainPeopleLists({ table, scanner: scanFromStart() });
  expect(await readRows()).toEqual(rows);
  const now = deps.clock.now();
  deps.setNow("2024-01-01T00:00:00.000Z");
  expect((await lists.request("hoa", path)).headings[0]).toBe("Đã lập 1 hồ sơ");
  deps.setNow(now);
});

it("an unconfirmed list is gone after 180 days, although its rows still exist", async () => {
  const lists = peopleListDriver(deps);
  const { location } = await lists.upload("hoa", [aPerson(100)]);
  const sentMs = Date.parse(deps.clock.now());
  const findAfter = (days: number) => {
    deps.setNow(new Date(sentMs + days * 86_400_000).toISOString());
    return deps.peopleLists.find(location?.split("/").at(-1) ?? "");
  };
  expect(await findAfter(179)).toBeDefined();
  expect(await findAfter(180)).toBeUndefined();
});
