// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { verifySeats } from "#functions/audit/verify/verify-seats.ts";
import { showSeatLog } from "#functions/registry/seats/log/show-seat-log.handler.ts";
import { loadLogSince } from "#functions/votes/seats/changed-voters/load-voter-changes.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { confirmEarlierAwards } from "#test/support/an-earlier-award.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: StoredFixture;
beforeEach(async () => {
  deps = await storedFixture(sampleRegistry, meter.through);
});
afterEach(() => deps.close());

const logCorrection = () => deps.registry.saveEdit({}, { kind: "corrected", actor: { kind: "system" }, facts: {} });
const listDifferences = async () => (await verifySeats(deps)).flatMap(({ differences }) => differences);

it("adds nothing to what a vote reads of the log when it opens", async () => {
  const countItems = async () => (await meter.measure(() => loadLogSince(deps, "2000-01-01T00:00:00.000Z"))).items;
  const before = await countItems();
  await confirmEarlierAwards(deps, 5);
  expect(await countItems()).toBe(before);
});

it("shows awards and changes of the registry as one list", async () => {
  await confirmEarlierAwards(deps, 1);
  await logCorrection();
  await confirmEarlierAwards(deps, 1, 2);

  const { text } = parsePage(await showSeatLog(deps, aSignedInRequest(signedInAs("desk"))));
  expect(text.match(/Thành viên số \d/gu)).toEqual(["Thành viên số 2", "Thành viên số 1"]);
  expect((await deps.seatChanges.listChain({ first: 3, last: 4 })).map(({ kind }) => kind)).toEqual([
    "award-confirmed",
    "corrected",
  ]);
});

it("verifies one chain whose earlier awards are partly stored as in format 20", async () => {
  await confirmEarlierAwards(deps, 2);
  await logCorrection();
  const [old] = await deps.seatChanges.listChain({ first: 3, last: 3 });
  const table = dynamoWorkTable(localConfig.tables.work);
  await table.write([{ remove: keys.awardEvent(3) }, { put: { ...keys.seatEvent(3), ...old } }]);
  expect(await listDifferences()).toEqual([]);

  await table.write([{ remove: keys.awardEvent(4) }]);
  expect(await listDifferences()).not.toEqual([]);
});
