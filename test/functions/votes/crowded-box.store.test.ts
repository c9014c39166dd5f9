import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { dynamoBallotBoxes } from "../../../functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import type { BallotBoxes } from "../../../functions/ports/ballots.ts";
import { anId } from "../../support/a-session.ts";
import { embeddedStores, type Through } from "../../support/embedded-stores.ts";

const now = "2022-10-12T03:00:00.000Z";
const closesAt = "2022-10-16T10:00:00.000Z";

/** Where the box stands among the items of the transaction that casts a ballot. */
const boxItem = 2;

let stores: Awaited<ReturnType<typeof embeddedStores>>;
let boxes: BallotBoxes;
let cancelled = 0;
let toCancel: (transaction: number) => boolean = () => false;

/** Cancels transactions as DynamoDB does where others touch the same item; the embedded one does one thing at a time. */
const crowded: Through = (ask) => {
  let transaction = 0;
  return async (operation, input) => {
    if (operation !== "TransactWriteItems") return ask(operation, input);
    transaction += 1;
    if (!toCancel(transaction)) return ask(operation, input);
    cancelled += 1;
    const { TransactItems } = input as { TransactItems: unknown[] };
    const CancellationReasons = TransactItems.map((_, place) =>
      place === boxItem ? { Code: "TransactionConflict", Message: "ongoing" } : { Code: "None" },
    );
    const __type = "com.amazonaws.dynamodb.v20120810#TransactionCanceledException";
    return { status: 400, body: { __type, message: "cancelled", CancellationReasons } };
  };
};

beforeAll(async () => {
  stores = await embeddedStores(crowded);
  boxes = dynamoBallotBoxes(stores.ballotTableName, stores.tableName);
});
afterAll(() => stores.close());

const casting = async (sessionId: string, voters: readonly string[]) => {
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 30, cast: 0 });
  return Promise.all(
    voters.map((voter) =>
      boxes.cast(
        { sessionId, round: 1, id: `of ${voter}`, envelope: "sealed", stamp: "" },
        voter,
        now,
      ),
    ),
  );
};

describe("a box that many vote into at the same moment", () => {
  it("takes every ballot, though many transactions are in each other's way at first", async () => {
    toCancel = (transaction) => transaction % 2 > 0 && cancelled < 30;
    const sessionId = anId("s", 1);
    const voters = Array.from({ length: 30 }, (_, at) => `voter-${at}`);
    const outcomes = await casting(sessionId, voters);
    expect(cancelled).toBe(30);
    expect(new Set(outcomes.map(({ outcome }) => outcome))).toEqual(new Set(["cast"]));
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 30 });
    expect(await boxes.sealed(sessionId, 1)).toHaveLength(30);
  });

  it("takes one ballot of a voter whose own posts are in each other's way", async () => {
    cancelled = 0;
    toCancel = (transaction) => transaction % 2 > 0 && cancelled < 20;
    const sessionId = anId("s", 2);
    const outcomes = await casting(sessionId, Array<string>(10).fill("lan"));
    expect(cancelled).toBeGreaterThan(0);
    // All ten posts carry the same ballot, so each is told that it lies in the box.
    expect(outcomes.map(({ outcome }) => outcome)).toEqual(Array(10).fill("cast"));
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 1 });
    expect(await boxes.tookPart(sessionId, 1)).toMatchObject([{ personId: "lan" }]);
  });
});
