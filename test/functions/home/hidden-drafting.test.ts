// @module-tag premerge

import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoDataFormat } from "#functions/adapters/dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "#functions/adapters/dynamodb/migrations/scan-table.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { migrateData } from "#functions/migrations/migrate-data.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { homeFixture, storeRange } from "./home-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof homeFixture>>;
let restore: () => void;

const listedCount = 110;
const later = "2022-10-28T16:59:59.999Z";

/** One unsigned decision lists more dossiers than the desk's queue holds. */
beforeAll(async () => {
  deps = await homeFixture(meter.through);
  await storeRange(1, listedCount, (number) => deps.waitAt(number, "decision", { decisionId: anId("d", 1) }));
  await deps.awaitSignature(1, "HTX Đã Trình", listedCount);
  deps.setNow("2022-10-10T02:00:00.000Z");
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const arriveLater = (number: number, overrides = {}) => deps.waitAt(number, "decision", { due: later, ...overrides });

it("asks the desk for nothing while the decision lists every dossier", async () => {
  const { text } = await deps.home("desk");
  expect(text).not.toContain("Lập quyết định");
  expect(text).not.toContain("chưa hiện ở đây");
});

it("asks the desk to draft for a dossier that arrives behind them", async () => {
  await arriveLater(200);
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 200/u)]);
});

it("asks for that draft in the daily email too", async () => {
  await arriveLater(200);
  await sendDailyDigestNow(deps, signedInAs("desk").person);
  expect(deps.mails.at(-1)?.text).toContain("HTX Số 200");
});

it("asks for that draft in another season, although older dossiers there have their decision", async () => {
  for (let number = 201; number <= 206; number += 1)
    await deps.waitAt(number, "decision", { seasonId: "dot-xuat", decisionId: anId("d", 201), due: later });
  await deps.awaitSignature(201, "HTX Đã Trình", 6);
  await arriveLater(207, { seasonId: "dot-xuat" });
  expect(await deps.rows("desk")).toEqual([expect.stringContaining("HTX Số 207")]);
});

it.each(["2022-10-08T02:00:00.000Z", "2022-10-09T18:00:00.000Z", "2022-10-10T02:00:00.000Z"])(
  "asks for the draft of a dossier that was set aside and arrived at %s, also by email",
  async (since) => {
    await arriveLater(200, { since, decisionId: anId("d", 200) });
    await deps.awaitSignature(200);
    await deps.decisions.save({ ...(await deps.decisions.find(anId("d", 200)))!, state: "cancelled" });
    expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 200/u)]);
    expect((await deps.home("desk")).text).not.toContain("chưa hiện ở đây");

    await sendDailyDigestNow(deps, signedInAs("desk").person);
    expect(deps.mails.at(-1)?.text).toContain("HTX Số 200");
  },
);

it("keeps the desk's home page within its budget", async () => {
  await storeRange(200, 309, (number) => arriveLater(number));
  const request = aPageRequest({ path: "/" }, signedInAs("desk"));
  const reads = await meter.measure(() => withRequestCache(() => showHome(deps, request)));
  for (const figure of ["requests", "items", "kilobytes"] as const)
    expect(reads[figure], figure).toBeLessThanOrEqual(pageReadBudget[figure]);
});

it("asks for that draft although a dossier on hold is first in the queue", async () => {
  await deps.waitAt(199, "decision", { due: "2022-10-18T16:59:59.999Z", objected: deps.clock.now() });
  await arriveLater(200);
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 200/u)]);
});

it("finds a sixth dossier behind five on hold", async () => {
  for (let number = 201; number <= 205; number += 1) await arriveLater(number, { objected: deps.clock.now() });
  await arriveLater(206, { since: "2022-10-09T18:00:00.000Z" });
  expect(await deps.rows("desk")).toEqual([expect.stringMatching(/^Lập quyết định.*HTX Số 206/u)]);
});

it("finds a sixth dossier for the council behind five on hold, in a season that the queue does not reach", async () => {
  await storeRange(201, 262, (number) => deps.waitAt(number, "council-vote"));
  const inOtherSeason = { seasonId: "dot-xuat", due: later };
  for (let number = 301; number <= 305; number += 1)
    await deps.waitAt(number, "council-vote", { ...inOtherSeason, objected: deps.clock.now() });
  await deps.waitAt(306, "council-vote", inOtherSeason);
  expect((await deps.rows("desk")).filter((row) => row.includes("Hội đồng"))).toHaveLength(2);
});

it("states the earliest deadline of the hidden dossiers, also by email", async () => {
  await arriveLater(200, { since: "2022-10-09T18:00:00.000Z" });
  for (let number = 201; number <= 206; number += 1) await arriveLater(number, { due: "2022-10-31T16:59:59.999Z" });
  await sendDailyDigestNow(deps, signedInAs("desk").person);
  for (const text of [(await deps.home("desk")).text, deps.mails.at(-1)?.text]) {
    expect(text).toMatch(/28(\/|\s+tháng\s+)10/u);
    expect(text).not.toMatch(/31(\/|\s+tháng\s+)10/u);
  }
});

it("shows the hidden work that is due first on the home page, and all of it by email", async () => {
  await storeRange(201, 261, (number) => deps.waitAt(number, "council-vote"));
  for (const number of [301, 302]) {
    const id = `dot-${number}`;
    await deps.importRegistryFile(RegistryFile.parse({ seasons: [{ ...sampleRegistry.seasons[0], id, name: id }] }));
    await deps.waitAt(number, "council-vote", { seasonId: id, due: `2022-11-0${number - 300}T16:59:59.999Z` });
  }
  await arriveLater(200);
  expect(await deps.rows("desk")).toContainEqual(expect.stringMatching(/^Lập quyết định.*HTX Số 200/u));
  expect((await deps.home("desk")).text).toContain("chưa hiện ở đây");

  await sendDailyDigestNow(deps, signedInAs("desk").person);
  for (const name of ["HTX Số 200", "dot-301", "dot-302"]) expect(deps.mails.at(-1)?.text).toContain(name);
});

it("finds a dossier with the keys of format 19 once the upgrade has replaced them", async () => {
  const { id, due, since } = await arriveLater(200);
  const table = dynamoWorkTable(localConfig.tables.work);
  await table.write([{ at: keys.nomination(id), set: { holderSK: `${due}#${id}`, queueSK: `${since}#${id}` } }]);
  expect(await deps.rows("desk")).toEqual([]);
  expect((await deps.home("desk")).headings[0]).toBe("Có hồ sơ đang chờ");

  const dataFormat = dynamoDataFormat({ table, clock: deps.clock, scanner: tableScanner(localConfig.tables.work) });
  await dataFormat.writeMarker({ format: 19, writtenBy: "0.18.0", completed: [] });
  await migrateData({ dataFormat }, { version: "0.19.0", firstUpgrade: false });
  expect(await deps.rows("desk")).toEqual([expect.stringContaining("HTX Số 200")]);
});
