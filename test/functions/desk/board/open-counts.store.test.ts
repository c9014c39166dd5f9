// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { countOpenNominations } from "#functions/adapters/dynamodb/migrations/count-open-nominations.ts";
import { dynamoDataFormat } from "#functions/adapters/dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "#functions/adapters/dynamodb/migrations/scan-table.ts";
import { indexNominations } from "#functions/adapters/dynamodb/migrations/to-format-2.ts";
import {
  buildCountRowWrite,
  buildOpenCountWrites,
  loadCountRows,
  locateCounter,
} from "#functions/adapters/dynamodb/nominations/open-counts.ts";
import { buildReportWrites } from "#functions/adapters/dynamodb/report-rows.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { migrateData } from "#functions/migrations/migrate-data.handler.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { lacksSubmission } from "#schemas/submissions/unsubmitted.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { homeFixture } from "#test/functions/home/home-fixture.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
let conflictsLeft = 0;

const injectConflicts: DatabaseInterceptor = (send) => async (operation, input) => {
  const updatesCounters = operation === "TransactWriteItems" && JSON.stringify(input).includes("OPEN-COUNTS");
  if (!updatesCounters || conflictsLeft === 0) return send(operation, input);
  conflictsLeft -= 1;
  const __type = "com.amazonaws.dynamodb.v20120810#TransactionCanceledException";
  return {
    status: 400,
    body: { __type, message: "cancelled", CancellationReasons: [{ Code: "TransactionConflict" }] },
  };
};

beforeEach(async () => {
  deps = await homeFixture(injectConflicts);
});
afterEach(() => deps.close());

const table = () => dynamoWorkTable(localConfig.tables.work);
const total = async () => sumCounts(await deps.nominations.countOpen());
const change = (before: Nomination, fields: Partial<Nomination>) =>
  deps.nominations.save({ before, after: { ...before, ...fields }, events: [] });
const listQueue = async (allianceId = "lm-kon-tum") =>
  (
    await deps.nominations.listReviewsOfAlliance(deskSeat, allianceId, {
      limit: 60,
      cursor: undefined,
    })
  ).items;

async function storeAsFormat6() {
  const one = await deps.waitAt(1, "appraisal");
  await table().write([
    { remove: keys.openCounts(one.allianceId) },
    { put: { ...keys.nominated(one.seasonId, one.id), ...ReportedNomination.parse(one) } },
  ]);
  expect([await total(), await listQueue()]).toEqual([0, []]);
  return one;
}

async function recount(seen: readonly Nomination[], seconds: number, meanwhile?: () => Promise<unknown>) {
  const now = addSeconds(deps.clock.now(), seconds);
  const run = await deps.waitingCounts.beginRecount(now);
  run.add(seen, { isFirst: true, isLast: true });
  await meanwhile?.();
  await run.finish(now);
}

it("follows an extension, a merger and the end, and the sweep removes the zeros", async () => {
  const extended = await change(await deps.waitAt(1, "appraisal"), {
    due: "2022-11-01T16:59:59.999Z",
  });
  const merged = await change(extended, { allianceId: "lm-gia-lai" });
  expect(await deps.nominations.countOpen()).toMatchObject([{ allianceId: "lm-gia-lai", due: "2022-11-01", count: 1 }]);
  expect([await listQueue(), await listQueue("lm-gia-lai")]).toMatchObject([[], [{ id: merged.id }]]);
  await change(merged, { state: "closed", ending: "withdrawn" });
  await recount([], 0);
  expect([...(await loadCountRows(table())).values()].map((row) => row.counters)).toEqual([{}, {}]);
});

it("counts each nomination once when the migration is repeated", async () => {
  await storeAsFormat6();
  for (let run = 0; run < 2; run += 1) {
    await countOpenNominations({ table: table(), scanner: scanFromStart() });
    expect([await total(), (await listQueue()).length]).toEqual([1, 1]);
  }
});

it("recounts what format 7 counted apart for lacking a submission", async () => {
  const one = await deps.waitAt(1, "appraisal");
  const { rowId, name } = locateCounter(one)!;
  const stored = (await loadCountRows(table())).get(rowId);
  await table().write([buildCountRowWrite(rowId, { [`${name}  missing`]: 1 }, stored)]);
  expect(await total()).toBe(1);
  await countOpenNominations({ table: table(), scanner: scanFromStart() });
  await change(one, { state: "closed", ending: "withdrawn" });
  expect(await total()).toBe(0);
});

it("recounts a meeting's nominee, whom format 14 counted as awaiting a vote", async () => {
  const one = await deps.waitAt(1, "cluster-vote");
  const recorded = { ...one, blocMeeting: { id: anId("m", 1), authorIds: ["lan"] } };
  await table().write([{ at: keys.nomination(one.id), set: { blocMeeting: recorded.blocMeeting } }]);
  const dataFormat = dynamoDataFormat({
    table: table(),
    scanner: tableScanner(localConfig.tables.work),
    clock: deps.clock,
  });
  await dataFormat.writeMarker({ format: 14, writtenBy: "0.13.0", completed: [] });

  await migrateData({ dataFormat }, { version: "0.14.0", firstUpgrade: false });
  await change(recorded, { state: "closed", ending: "withdrawn" });
  expect(await total()).toBe(0);
});

it.each([{ isPausedForScore: true }, { voteObstacle: "places" }] as const)(
  "recounts a dossier whose pause %j format 20 left unmarked",
  async (wait) => {
    const one = await deps.waitAt(1, "cluster-vote");
    await table().write([{ at: keys.nomination(one.id), set: { wait } }]);
    const scanner = tableScanner(localConfig.tables.work);
    const dataFormat = dynamoDataFormat({ table: table(), scanner, clock: deps.clock });
    await dataFormat.writeMarker({ format: 20, writtenBy: "0.19.0", completed: [] });

    await migrateData({ dataFormat }, { version: "0.20.0", firstUpgrade: false });
    await change({ ...one, wait }, { state: "closed", ending: "withdrawn" });
    expect(await total()).toBe(0);
  },
);

it("lists a dossier that was returned before the list of returned ones existed", async () => {
  const one = await deps.waitAt(1, "appraisal", { state: "returned" });
  await table().write([{ put: { ...keys.nomination(one.id), ...one } }]);
  expect((await deps.nominations.listReturned()).items).toEqual([]);
  await indexNominations({ table: table(), scanner: scanFromStart() });
  expect((await deps.nominations.listReturned()).items).toMatchObject([{ id: one.id }]);
});

it("writes no shared row when a national submission is added to a nomination", async () => {
  const route = (["province-review", "appraisal"] as const).map((name) => ({ name, secondsToAnswer: 1 }));
  const before = await deps.waitAt(1, "appraisal", { route, current: 1 });
  const after = { ...before, provinceSubmission: { id: "t-0000000000000001" } } as Nomination;
  expect([lacksSubmission(before), lacksSubmission(after)]).toEqual([true, false]);
  expect(buildOpenCountWrites(before, after)).toEqual([]);
  expect(buildReportWrites(before, after)).toMatchObject([{ put: keys.nominated(before.seasonId, before.id) }]);
});

it("corrects what an earlier release wrote after the migration", async () => {
  await recount([await storeAsFormat6()], 3_600);
  expect([await total(), (await listQueue()).length]).toEqual([1, 1]);
});

it("trusts no recount that may have missed a change", async () => {
  await deps.waitAt(1, "appraisal");
  await recount([], 1);
  expect(await total()).toBe(1);
  await recount([], 3_600, () => deps.waitAt(2, "appraisal"));
  expect(await total()).toBe(2);
});

it("counts a list of 400 whose transactions conflict on their row", async () => {
  const numbers = Array.from({ length: 400 }, (_, index) => index + 1);
  await mapInBatches(
    numbers,
    (number) => {
      conflictsLeft += 2;
      return deps.waitAt(number, "appraisal");
    },
    40,
  );
  expect([conflictsLeft, await total()]).toEqual([0, 400]);
});
