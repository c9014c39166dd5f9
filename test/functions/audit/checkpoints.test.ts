import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectVersionsCommand,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { generateKeyPairSync, sign } from "node:crypto";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { boxKeys } from "../../../functions/adapters/dynamodb/ballots/ballot-table.ts";
import { digest, keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { sealRecords } from "../../../functions/audit/seal-records.ts";
import { sealHeads } from "../../../functions/platform/seal-heads.ts";
import { canonical, chained, chainStart } from "../../../schemas/values/audit-chain.ts";
import { tallySession } from "../../../functions/votes/count/tally-session.ts";
import { product } from "../../../infra/local/product.ts";
import { SignedCheckpoint } from "../../../schemas/checkpoint.ts";
import { votedSession } from "../../bench/voted-session.ts";
import { anId } from "../../support/a-session.ts";
import { aDecidedSeason } from "./a-decided-season.ts";

let season: Awaited<ReturnType<typeof aDecidedSeason>>;
beforeAll(async () => {
  season = await aDecidedSeason();
});
afterEach(() => season.putRight());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const id = anId("n", 3);
const called = `HTX số 3 (${id})`;

/** Writes the events of a nomination anew, with every hash and the end that the record names. */
const rewrite = async (
  change: (events: Awaited<ReturnType<typeof season.world.nominations.events>>) => object[],
) => {
  const before = await season.world.nominations.events(id);
  const bodies = change(before).map((event) => {
    const {
      number: _number,
      previous: _previous,
      hash: _hash,
      ...body
    } = event as (typeof before)[0];
    return body;
  });
  const forged = chained({ eventCount: 0, chainHead: chainStart }, bodies, digest);
  for (const { number } of before) {
    await season.tamper("work", keys.event(id, number), () => forged[number - 1]);
  }
  for (const event of forged.slice(before.length)) {
    await season.tamper("work", keys.event(id, event.number), () => event);
  }
  await season.tamper("work", keys.nomination(id), (item) => ({
    ...item,
    eventCount: forged.length,
    chainHead: forged.at(-1)!.hash,
  }));
};

describe("a chain that was sealed", () => {
  it("fits, and the proof says by how many checkpoints", async () => {
    const output = await season.verify(id);
    expect(output.outcome).toBe("fits");
    const checked = "checks" in output ? output.checks.map((one) => one.checked) : [];
    expect(checked.filter((one) => /^(Checkpoints|Sealed ends)/.test(one))).toEqual([
      expect.stringMatching(/^Checkpoints: 3, the newest of 2022-10-20T03:00:05.000Z; /),
      "Sealed ends: 5 chains held against the checkpoints that sealed them.",
    ]);
  });

  it("is seen to have been written anew with another fact", async () => {
    await rewrite((events) =>
      events.map((event, at) => (at === 0 ? { ...event, at: "2022-09-01T00:00:00.000Z" } : event)),
    );
    expect(await season.differences(id)).toEqual([
      expect.stringContaining(`${called}: changed since checkpoint 1 of 2022-10-16`),
    ]);
  });

  it("is seen to have lost its end, though the record names the new one", async () => {
    await rewrite((events) => events.slice(0, -1));
    expect(await season.differences(id)).toContainEqual(
      expect.stringMatching(/checkpoint 1 of .* sealed \d+ entries, and \d+ are left/),
    );
  });

  it("is seen to have got an entry that no checkpoint holds", async () => {
    const event = { kind: "reminded", at: "2022-10-17T00:00:00.000Z", actor: { kind: "system" } };
    await rewrite((events) => [...events, { nominationId: id, ...event, facts: {} }]);
    expect(await season.differences(id)).toEqual([
      expect.stringContaining("of 2022-10-17T00:00:00.000Z is in no checkpoint"),
    ]);
  });

  it.each([
    ["a nomination", () => keys.nomination(id), id],
    ["a session", () => keys.session(anId("s", 1)), anId("s", 1)],
  ])("is missed when %s is gone", async (_what, key, asked) => {
    await season.tamper("work", key(), () => undefined);
    expect(await season.differences(asked)).toEqual([
      expect.stringMatching(/^it is not there, and checkpoint \d of .* sealed it/),
    ]);
  });

  it("of roles is seen to have been written anew", async () => {
    const log = await season.world.seatChanges.log();
    const bodies = log.map(
      ({ number: _number, previous: _previous, hash: _hash, ...body }) => body,
    );
    const forged = chained(
      { eventCount: 0, chainHead: chainStart },
      bodies.map((body) => ({ ...body, at: "2022-01-01T00:00:00.000Z" })),
      digest,
    );
    for (const event of forged) {
      await season.tamper("work", keys.seatEvent(event.number), () => event);
    }
    await season.tamper("work", keys.seatLogEnd(), (item) => ({
      ...item,
      chainHead: forged.at(-1)!.hash,
    }));
    expect(await season.differences(id)).toEqual([
      expect.stringMatching(/^log of roles: changed since checkpoint 1 /),
    ]);
  });
});

describe("checkpoints", () => {
  const Bucket = product.buckets.decisions;
  const client = () => new S3Client({});
  const versions = async () => {
    const listed = await client().send(
      new ListObjectVersionsCommand({ Bucket, Prefix: "checkpoints/" }),
    );
    return listed.Versions!.map(({ Key, VersionId }) => ({ Key: Key!, VersionId: VersionId! }));
  };
  const read = async (file: { Key: string; VersionId: string }) => {
    const { Body } = await client().send(new GetObjectCommand({ Bucket, ...file }));
    return Body!.transformToString();
  };
  const put = (Key: string, Body: string) =>
    client().send(new PutObjectCommand({ Bucket, Key, Body }));
  /** Destroys a version for good, which takes a right that no function has. */
  const destroy = (file: { Key: string; VersionId: string }) =>
    client().send(new DeleteObjectCommand({ Bucket, ...file, BypassGovernanceRetention: true }));

  it("stand as they were written, whatever is laid over them", async () => {
    const [newest] = await versions();
    await put(newest!.Key, "{}");
    await client().send(new DeleteObjectCommand({ Bucket, Key: newest!.Key }));
    expect(await season.differences(id)).toEqual([]);
  });

  it("are missed when one was destroyed, and seen when another key signed in its place", async () => {
    const [file] = (await versions()).filter(({ Key }) => Key.endsWith("9999999997.json"));
    const text = await read(file!);
    await destroy(file!);
    expect(await season.differences(id)).toContain("checkpoint 2 was removed");
    const { checkpoint } = SignedCheckpoint.parse(JSON.parse(text));
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    const signature = sign("sha256", Buffer.from(canonical(checkpoint)), privateKey);
    await put(file!.Key, JSON.stringify({ checkpoint, signature: signature.toString("base64") }));
    expect(await season.differences(id)).toContain(
      "checkpoint 2 does not bear the system's signature",
    );
    const forged = (await versions()).find(({ Key }) => Key === file!.Key)!;
    await destroy(forged);
    await put(file!.Key, text);
    expect(await season.differences(id)).toEqual([]);
  });

  it("written at the same moment follow each other, and hold what moved once", async () => {
    const { nominations } = season.world;
    const before = (await nominations.find(id))!;
    const at = "2022-10-20T03:00:06.000Z";
    await nominations.save({
      before,
      after: before,
      events: [{ kind: "reminded", at, actor: { kind: "system" }, facts: {} }],
    });
    await Promise.all([1, 2, 3].map(() => sealHeads(season.world)()));
    expect(await season.world.movedHeads.all()).toEqual([]);
    expect(await season.differences(id)).toEqual([]);
    await sealHeads(season.world)();
    const all = await season.world.checkpoints.all();
    const count = all.length;
    await sealHeads(season.world)();
    expect((await season.world.checkpoints.all()).length).toBe(count);
  });
});

describe("a session that was sealed when it was opened", () => {
  it("is seen to have been given other members or places before its count", async () => {
    const world = { ...season.world, clock: { now: () => "2022-10-12T03:00:00.000Z" } };
    const { id: sessionId } = await votedSession(world, { number: 6, voters: 4, nominees: 2 });
    await sealRecords(world)();
    const differences = async () =>
      (await season.differences(sessionId)).filter((one) => one.includes("as it was opened"));
    expect(await differences()).toEqual([]);
    const changed = [expect.stringMatching(/: changed since checkpoint \d+ of /)];
    await season.tamper("work", keys.sessionPart(sessionId, "ELECTORATE#000"), (item) => ({
      ...item,
      things: (item["things"] as object[]).slice(1),
    }));
    expect(await differences()).toEqual(changed);
    await season.putRight();
    await season.tamper("work", keys.session(sessionId), (item) => ({ ...item, flagPlaces: 9 }));
    await tallySession(world)({ sessionId, round: 1 });
    expect(await differences()).toEqual(changed);
  });
});

describe("an open box that was sealed", () => {
  it("is missed a ballot that was taken out together with its marker and the count", async () => {
    const world = { ...season.world, clock: { now: () => "2022-10-12T03:00:00.000Z" } };
    const { id: sessionId } = await votedSession(world, { number: 5, voters: 4, nominees: 2 });
    await sealRecords(world)();
    const box = boxKeys(sessionId, 1);
    const [first] = await world.ballotBoxes.sealed(sessionId, 1);
    await season.tamper("ballots", box.ballot(first!.id), () => undefined);
    await season.tamper("ballots", box.marker("voter-2"), () => undefined);
    await season.tamper("ballots", box.box, (item) => ({ ...item, cast: 3 }));
    await tallySession(world)({ sessionId, round: 1 });
    expect(await season.differences(sessionId)).toContainEqual(
      expect.stringMatching(/checkpoint \d+ of .* saw 4 ballots, and 3 were counted/),
    );
  });

  it("is missed it also before any checkpoint, and while others still vote", async () => {
    const { castSeals, ballotBoxes } = season.world;
    // Casting seals, whoever votes.
    expect((await castSeals.all(anId("s", 1), 1)).toSorted()).toEqual(
      [1, 2, 3, 4, 5].map((number) => `voter-${number}`),
    );
    const at = "2022-10-12T03:00:00.000Z";
    const world = { ...season.world, clock: { now: () => at } };
    const { id: sessionId } = await votedSession(world, { number: 7, voters: 4, nominees: 2 });
    for (const number of [1, 2, 3, 4]) await castSeals.add(sessionId, 1, `voter-${number}`, at);
    const box = boxKeys(sessionId, 1);
    const [first] = await ballotBoxes.sealed(sessionId, 1);
    await season.tamper("ballots", box.ballot(first!.id), () => undefined);
    await season.tamper("ballots", box.marker("voter-2"), () => undefined);
    await season.tamper("ballots", box.box, (item) => ({ ...item, cast: 3 }));
    await tallySession(world)({ sessionId, round: 1 });
    const differences = ["1 members had voted whose ballots were taken out of the box"];
    expect(await season.differences(sessionId)).toEqual(expect.arrayContaining(differences));

    const forged = JSON.stringify({ personId: "voter-9", stamp: "AAAA" });
    const Bucket = product.buckets.decisions;
    const Key = `casts/${sessionId}/1/forged.json`;
    await new S3Client({}).send(new PutObjectCommand({ Bucket, Key, Body: forged }));
    expect(await season.differences(sessionId)).toEqual(expect.arrayContaining(differences));
  });
});
