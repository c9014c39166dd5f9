// @module-tag premerge

import { randomUUID } from "node:crypto";
import { DynamoDBClient, ScanCommand } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoSessions } from "#functions/adapters/dynamodb/dynamo-sessions.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { BallotBoxStore } from "#functions/ports/votes/ballots.ts";
import { anId, aSession } from "#test/support/a-session.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";

const now = "2022-10-12T03:00:00.000Z";
const closesAt = "2022-10-16T10:00:00.000Z";

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let boxes: BallotBoxStore;
let sessionCount = 0;

beforeAll(async () => {
  stores = await startEmbeddedStores();
  boxes = dynamoBallotBoxes(openBallotTable(stores.ballotTableName), stores.tableName);
});
afterAll(() => stores.close());

const openBox = async (members = 30) => {
  const sessionId = anId("s", ++sessionCount);
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members, cast: 0 });
  const cast = (personId: string, at = now) =>
    boxes.cast(
      { sessionId, round: 1, id: randomUUID(), envelope: `encrypted by ${personId}`, stamp: "" },
      personId,
      at,
    );
  return { sessionId, cast };
};

const findSession = (id: string) => dynamoSessions(dynamoWorkTable(stores.tableName)).find(id);

const loadSession = async (id: string) => (await findSession(id)) ?? aSession({}, { id, version: 0 });

const extend = async (id: string, to: string) =>
  tryWrite(boxes.setClosingTime({ ...(await loadSession(id)), closesAt: to }, now));

/** Returns the box as the attempt leaves it. */
const cancel = async (id: string, onlyIfEmpty = false) => {
  await tryWrite(boxes.cancel({ ...(await loadSession(id)), state: "cancelled" }, onlyIfEmpty));
  return (await boxes.find(id, 1))!;
};

describe("a ballot box", () => {
  it("is read afresh by the request that opens or closes it", async () => {
    const sessionId = anId("s", ++sessionCount);
    const readState = async () => (await boxes.find(sessionId, 1))?.state;
    await withRequestCache(async () => {
      expect(await readState()).toBeUndefined();
      await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 3, cast: 0 });
      expect(await readState()).toBe("open");
      await boxes.close(sessionId, 1, now);
      expect(await readState()).toBe("closed");
    });
  });

  it("accepts one of a hundred concurrent ballots from the same voter", async () => {
    const { sessionId, cast } = await openBox();
    const outcomes = await Promise.all(Array.from({ length: 100 }, () => cast("lan")));
    expect(outcomes.filter(({ outcome }) => outcome === "cast")).toEqual([{ outcome: "cast", cast: 1, members: 30 }]);
    expect(outcomes.filter(({ outcome }) => outcome === "already-cast")).toHaveLength(99);
    expect(await boxes.listBallots(sessionId, 1)).toHaveLength(1);
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 1 });
  });

  it("accepts all concurrent ballots from thirty voters", async () => {
    const { sessionId, cast } = await openBox();
    const voters = Array.from({ length: 30 }, (_, at) => `voter-${at}`);
    const outcomes = await Promise.all(voters.map((voter) => cast(voter)));
    expect(new Set(outcomes.map(({ outcome }) => outcome))).toEqual(new Set(["cast"]));
    expect(await boxes.close(sessionId, 1, now)).toMatchObject({ state: "closed", cast: 30 });
    expect(await boxes.listBallots(sessionId, 1)).toHaveLength(30);
    const tookPart = await boxes.listMarkers(sessionId, 1);
    expect(tookPart.map(({ personId }) => personId).sort()).toEqual(voters.sort());
  });

  it("rejects a ballot at the closing time and accepts one just before", async () => {
    const { sessionId, cast } = await openBox();
    expect(await cast("late", closesAt)).toEqual({ outcome: "closed" });
    expect(await cast("later", "2022-10-16T10:01:00.000Z")).toEqual({ outcome: "closed" });
    expect(await cast("in-time", "2022-10-16T09:59:59.999Z")).toMatchObject({ outcome: "cast" });
    expect(await boxes.hasVoted(sessionId, 1, "late")).toBe(false);
    expect(await boxes.hasVoted(sessionId, 1, "in-time")).toBe(true);
  });

  it("counts every ballot accepted concurrently with closing", async () => {
    const { sessionId, cast } = await openBox();
    const voters = Array.from({ length: 20 }, (_, at) => cast(`voter-${at}`));
    const [box, ...outcomes] = await Promise.all([boxes.close(sessionId, 1, now), ...voters]);
    const accepted = outcomes.filter(({ outcome }) => outcome === "cast").length;
    expect(await boxes.listBallots(sessionId, 1)).toHaveLength(accepted);
    expect(box.cast).toBe(accepted);
    expect(await cast("another")).toEqual({ outcome: "closed" });
  });

  it("treats a retried ballot as cast and counts it once", async () => {
    const { sessionId } = await openBox();
    const ballot = { sessionId, round: 1, id: "the same", envelope: "encrypted", stamp: "" };
    const attempt = () => boxes.cast(ballot, "lan", now);
    expect(await attempt()).toEqual({ outcome: "cast", cast: 1, members: 30 });
    await boxes.close(sessionId, 1, now);
    expect(await attempt()).toEqual({ outcome: "cast", cast: 1, members: 30 });
    expect(await boxes.hasBallot(sessionId, 1, "the same")).toBe(true);
    expect(await boxes.hasBallot(sessionId, 1, "another")).toBe(false);
  });

  it("stays open until the new closing time after an extension", async () => {
    const { sessionId, cast } = await openBox(2);
    const later = "2022-10-18T10:00:00.000Z";
    expect(await extend(sessionId, later)).toBe(true);
    expect(await extend(sessionId, later)).toBe(true);
    expect(await boxes.close(sessionId, 1, closesAt)).toMatchObject({ state: "open" });
    expect(await cast("lan", closesAt)).toMatchObject({ outcome: "cast" });
    expect(await boxes.close(sessionId, 1, later)).toMatchObject({ state: "closed", cast: 1 });
    expect(await extend(sessionId, "2022-10-20T10:00:00.000Z")).toBe(false);
  });

  it("changes together with its session, or neither does", async () => {
    const { sessionId } = await openBox();
    const [later, latest] = ["2022-10-18T10:00:00.000Z", "2022-10-20T10:00:00.000Z"];
    const outdated = await loadSession(sessionId);
    await extend(sessionId, later);
    expect(await tryWrite(boxes.setClosingTime({ ...outdated, closesAt: latest }, now))).toBe(false);
    expect(await boxes.close(sessionId, 1, later)).toMatchObject({ state: "closed", closesAt: later });
    expect(await extend(sessionId, latest)).toBe(false);
    expect(await findSession(sessionId)).toMatchObject({ closesAt: later });
  });

  it("closes early once every member has voted, even after an extension", async () => {
    const { sessionId, cast } = await openBox(1);
    await extend(sessionId, "2022-10-18T10:00:00.000Z");
    await cast("lan");
    expect(await boxes.close(sessionId, 1, now)).toMatchObject({ state: "closed" });
  });

  it("ends in one state when closed and cancelled concurrently, and cannot then be extended", async () => {
    for (let times = 1; times <= 5; times += 1) {
      const { sessionId } = await openBox();
      const [closed, cancelled] = await Promise.all([boxes.close(sessionId, 1, now), cancel(sessionId)]);
      expect(closed.state).toBe(cancelled.state);
      expect(await extend(sessionId, "2022-10-18T10:00:00.000Z")).toBe(false);
    }
  });

  it("is either cancelled while empty or accepts the ballot when both race", async () => {
    for (let times = 1; times <= 5; times += 1) {
      const { sessionId, cast } = await openBox();
      const [voted, box] = await Promise.all([cast("lan"), cancel(sessionId, true)]);
      const ended = [voted.outcome, box.state];
      expect([
        ["cast", "open"],
        ["closed", "cancelled"],
      ]).toContainEqual(ended);
    }
  });

  it("cannot accept a ballot or be closed after cancellation", async () => {
    const { sessionId, cast } = await openBox();
    expect(await cancel(sessionId)).toMatchObject({ state: "cancelled" });
    expect(await cancel(sessionId)).toMatchObject({ state: "cancelled" });
    expect(await cast("lan")).toEqual({ outcome: "closed" });
    expect(await boxes.close(sessionId, 1, closesAt)).toMatchObject({ state: "cancelled" });
  });

  it("is unchanged by a repeated open", async () => {
    const { sessionId, cast } = await openBox();
    await cast("lan");
    await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 99, cast: 0 });
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 1, members: 30 });
  });

  it("stores no time, order or voter with a ballot", async () => {
    const { sessionId, cast } = await openBox();
    for (const voter of ["an", "binh", "chi", "dung", "em"]) await cast(voter);
    const { Items = [] } = await new DynamoDBClient({}).send(new ScanCommand({ TableName: stores.ballotTableName }));
    const boxItems = Items.filter((item) => item["PK"]?.S === `BOX#${sessionId}#1`);
    const shapes = new Set(boxItems.map((item) => Object.keys(item).sort().join()));
    expect([...shapes].sort()).toEqual([
      "PK,SK,cast,closesAt,members,round,sessionId,state",
      "PK,SK,envelope,id,round,sessionId,stamp",
      "PK,SK,personId,round,sessionId",
    ]);
  });
});
