// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import type { BallotBoxStore } from "#functions/ports/votes/ballots.ts";
import { anId } from "#test/support/a-session.ts";
import { startEmbeddedStores, type DatabaseInterceptor } from "#test/support/embedded-stores.ts";

const now = "2022-10-12T03:00:00.000Z";
const closesAt = "2022-10-16T10:00:00.000Z";

/** Index of the box item in the transaction that casts a ballot. */
const boxItemIndex = 2;

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let boxes: BallotBoxStore;
let cancelled = 0;
let shouldCancel: (transaction: number) => boolean = () => false;

/**
 * Simulates DynamoDB transaction conflicts, which the embedded database never produces because it
 * runs requests serially.
 */
const injectConflicts: DatabaseInterceptor = (send) => {
  let transaction = 0;
  return async (operation, input) => {
    if (operation !== "TransactWriteItems") return send(operation, input);
    transaction += 1;
    if (!shouldCancel(transaction)) return send(operation, input);
    cancelled += 1;
    const { TransactItems } = input as { TransactItems: unknown[] };
    const CancellationReasons = TransactItems.map((_, index) =>
      index === boxItemIndex ? { Code: "TransactionConflict", Message: "ongoing" } : { Code: "None" },
    );
    const __type = "com.amazonaws.dynamodb.v20120810#TransactionCanceledException";
    return { status: 400, body: { __type, message: "cancelled", CancellationReasons } };
  };
};

beforeAll(async () => {
  stores = await startEmbeddedStores(injectConflicts);
  boxes = dynamoBallotBoxes(openBallotTable(stores.ballotTableName), stores.tableName);
});
afterAll(() => stores.close());

const castAll = async (sessionId: string, voters: readonly string[]) => {
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 30, cast: 0 });
  return Promise.all(
    voters.map((voter) =>
      boxes.cast({ sessionId, round: 1, id: `of ${voter}`, envelope: "encrypted", stamp: "" }, voter, now),
    ),
  );
};

describe("a ballot box under contention", () => {
  it("accepts every ballot despite transaction conflicts", async () => {
    shouldCancel = (transaction) => transaction % 2 > 0 && cancelled < 30;
    const sessionId = anId("s", 1);
    const voters = Array.from({ length: 30 }, (_, index) => `voter-${index}`);
    const outcomes = await castAll(sessionId, voters);
    expect(cancelled).toBe(30);
    expect(new Set(outcomes.map(({ outcome }) => outcome))).toEqual(new Set(["cast"]));
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 30 });
    expect(await boxes.listBallots(sessionId, 1)).toHaveLength(30);
  });

  it("stores one ballot when a voter's own requests conflict", async () => {
    cancelled = 0;
    shouldCancel = (transaction) => transaction % 2 > 0 && cancelled < 20;
    const sessionId = anId("s", 2);
    const outcomes = await castAll(sessionId, Array<string>(10).fill("lan"));
    expect(cancelled).toBeGreaterThan(0);
    // All ten requests carry the same ballot, so each reports it as cast.
    expect(outcomes.map(({ outcome }) => outcome)).toEqual(Array(10).fill("cast"));
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 1 });
    expect(await boxes.listMarkers(sessionId, 1)).toMatchObject([{ personId: "lan" }]);
  });
});
