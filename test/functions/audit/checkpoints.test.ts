// @module-tag premerge

import { generateKeyPairSync, sign } from "node:crypto";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectVersionsCommand,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { boxKeys } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { sha256Hex, keys } from "#functions/adapters/dynamodb/keys.ts";
import { checkpointRecords } from "#functions/audit/seal-records.handler.ts";
import { writeAuditCheckpoint } from "#functions/platform/audit-checkpoint.ts";
import { tallySession } from "#functions/votes/results/tally-session.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { SignedCheckpoint } from "#schemas/audit/checkpoint.ts";
import { canonicalJson, chainEntries, genesisHash } from "#schemas/values/audit-chain.ts";
import { createVotedSession } from "#test/bench/voted-session.ts";
import { anId } from "#test/support/a-session.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
beforeAll(async () => {
  season = await startDecidedSeason();
});
afterEach(() => season.restore());
afterAll(async () => {
  await season.close();
  await season.remove();
});

const id = anId("n", 3);
const label = `HTX số 3 (${id})`;

/** Rewrites a nomination's events, recomputing every hash and the chain head in its record. */
const rewriteChain = async (
  change: (events: Awaited<ReturnType<typeof season.deps.nominations.listEvents>>) => object[],
) => {
  const original = await season.deps.nominations.listEvents(id);
  const bodies = change(original).map((event) => {
    const { number: _number, previous: _previous, hash: _hash, ...body } = event as (typeof original)[0];
    return body;
  });
  const forged = chainEntries({ eventCount: 0, chainHead: genesisHash }, bodies, sha256Hex);
  for (const { number } of original) {
    await season.tamper("work", keys.event(id, number), () => forged[number - 1]);
  }
  for (const event of forged.slice(original.length)) {
    await season.tamper("work", keys.event(id, event.number), () => event);
  }
  await season.tamper("work", keys.nomination(id), ({ eventKinds: _kinds, ...item }) => ({
    ...item,
    eventCount: forged.length,
    chainHead: forged.at(-1)!.hash,
  }));
};

describe("one season's checkpoints, in order", { shuffle: false }, () => {
  describe("verification of a checkpointed chain", () => {
    it("passes and reports the number of checkpoints", async () => {
      const output = await season.verify(id);
      expect(output.outcome).toBe("fits");
      const checked = "checks" in output ? output.checks.map((entry) => entry.checked) : [];
      expect(checked.filter((entry) => /^(Checkpoints|Chain heads)/.test(entry))).toEqual([
        expect.stringMatching(/^Checkpoints: 3, the latest at 2022-10-20T03:00:05.000Z; /),
        "Chain heads: 5 chains compared with the checkpoints that recorded them.",
      ]);
    });

    it("detects a chain rewritten with a changed event", async () => {
      await rewriteChain((events) =>
        events.map((event, at) => (at === 0 ? { ...event, at: "2022-09-01T00:00:00.000Z" } : event)),
      );
      expect(await season.findDifferences(id)).toEqual([
        expect.stringContaining(`${label}: changed since checkpoint 1 of 2022-10-16`),
      ]);
    });

    it("detects truncation even when the record has the new chain head", async () => {
      await rewriteChain((events) => events.slice(0, -1));
      expect(await season.findDifferences(id)).toContainEqual(
        expect.stringMatching(/checkpoint 1 of .* recorded \d+ entries, but only \d+ remain/),
      );
    });

    it("detects an added event that no checkpoint covers", async () => {
      const event = { kind: "reminded", at: "2022-10-17T00:00:00.000Z", actor: { kind: "system" } };
      await rewriteChain((events) => [...events, { nominationId: id, ...event, facts: {} }]);
      expect(await season.findDifferences(id)).toEqual([
        expect.stringContaining("of 2022-10-17T00:00:00.000Z is in no checkpoint"),
      ]);
    });

    it.each([
      ["a nomination", () => keys.nomination(id), id],
      ["a session", () => keys.session(anId("s", 1)), anId("s", 1)],
    ])("detects that %s was deleted", async (_what, key, subject) => {
      await season.tamper("work", key(), () => undefined);
      expect(await season.findDifferences(subject)).toEqual([
        expect.stringMatching(/^the record was removed: it is missing, but checkpoint \d of .* recorded it/),
      ]);
    });

    it("detects a rewritten role log", async () => {
      const log = await season.deps.seatChanges.listEvents();
      const bodies = log.map(({ number: _number, previous: _previous, hash: _hash, ...body }) => body);
      const forged = chainEntries(
        { eventCount: 0, chainHead: genesisHash },
        bodies.map((body) => ({ ...body, at: "2022-01-01T00:00:00.000Z" })),
        sha256Hex,
      );
      for (const event of forged) {
        await season.tamper("work", keys.seatEvent(event.number), () => event);
      }
      await season.tamper("work", keys.seatLogHead(), (item) => ({
        ...item,
        chainHead: forged.at(-1)!.hash,
      }));
      expect(await season.findDifferences(id)).toEqual([
        expect.stringMatching(/^log of roles: changed since checkpoint 1 /),
      ]);
    });
  });

  describe("checkpoints", () => {
    const Bucket = localConfig.buckets.decisions;
    const client = () => new S3Client({});
    const versions = async () => {
      const listed = await client().send(new ListObjectVersionsCommand({ Bucket, Prefix: "checkpoints/" }));
      return listed.Versions!.map(({ Key, VersionId }) => ({ Key: Key!, VersionId: VersionId! }));
    };
    const read = async (file: { Key: string; VersionId: string }) => {
      const { Body } = await client().send(new GetObjectCommand({ Bucket, ...file }));
      return Body!.transformToString();
    };
    const put = (Key: string, Body: string) => client().send(new PutObjectCommand({ Bucket, Key, Body }));
    /**
     * Permanently deletes an object version, which needs a permission that no Lambda function has.
     */
    const destroy = (file: { Key: string; VersionId: string }) =>
      client().send(new DeleteObjectCommand({ Bucket, ...file, BypassGovernanceRetention: true }));

    it("are read from their original version despite overwrites and delete markers", async () => {
      const [newest] = await versions();
      await put(newest!.Key, "{}");
      await client().send(new DeleteObjectCommand({ Bucket, Key: newest!.Key }));
      expect(await season.findDifferences(id)).toEqual([]);
    });

    it("are reported when one is destroyed or replaced by one signed with another key", async () => {
      const [file] = (await versions()).filter(({ Key }) => Key.endsWith("9999999997.json"));
      const text = await read(file!);
      await destroy(file!);
      expect(await season.findDifferences(id)).toContain("checkpoint 2 was removed");
      const { checkpoint } = SignedCheckpoint.parse(JSON.parse(text));
      const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
      const signature = sign("sha256", Buffer.from(canonicalJson(checkpoint)), privateKey);
      await put(file!.Key, JSON.stringify({ checkpoint, signature: signature.toString("base64") }));
      expect(await season.findDifferences(id)).toContain("checkpoint 2 does not bear the system's signature");
      const forged = (await versions()).find(({ Key }) => Key === file!.Key)!;
      await destroy(forged);
      await put(file!.Key, text);
      expect(await season.findDifferences(id)).toEqual([]);
    });

    it("written concurrently form one chain and cover each changed head once", async () => {
      const { nominations } = season.deps;
      const before = (await nominations.find(id))!;
      const at = "2022-10-20T03:00:06.000Z";
      await nominations.save({
        before,
        after: before,
        events: [{ kind: "reminded", at, actor: { kind: "system" }, facts: {} }],
      });
      await Promise.all([1, 2, 3].map(() => writeAuditCheckpoint(season.deps)));
      expect(await season.deps.pendingHeads.listAll()).toEqual([]);
      expect(await season.findDifferences(id)).toEqual([]);
      await writeAuditCheckpoint(season.deps);
      const all = await season.deps.checkpoints.listAll();
      const count = all.length;
      await writeAuditCheckpoint(season.deps);
      expect((await season.deps.checkpoints.listAll()).length).toBe(count);
    });
  });

  describe("a session checkpointed at opening", () => {
    it("reveals changes to its electorate or places made before the count", async () => {
      const deps = { ...season.deps, clock: { now: () => "2022-10-12T03:00:00.000Z" } };
      const { id: sessionId } = await createVotedSession(deps, { number: 6, voters: 4, nominees: 2 });
      await checkpointRecords(deps);
      const differences = async () =>
        (await season.findDifferences(sessionId)).filter((entry) => entry.includes(", as opened"));
      expect(await differences()).toEqual([]);
      const changed = [expect.stringMatching(/: changed since checkpoint \d+ of /)];
      await season.tamper("work", keys.sessionPart(sessionId, "ELECTORATE#000"), (item) => ({
        ...item,
        things: JSON.stringify((JSON.parse(String(item["things"])) as object[]).slice(1)),
      }));
      expect(await differences()).toEqual(changed);
      await season.restore();
      await season.tamper("work", keys.session(sessionId), (item) => ({ ...item, flagPlaces: 9 }));
      await tallySession(deps, { sessionId, round: 1 });
      expect(await differences()).toEqual(changed);
    });
  });

  describe("a checkpointed open ballot box", () => {
    it("reveals a ballot removed together with its marker and count", async () => {
      const deps = { ...season.deps, clock: { now: () => "2022-10-12T03:00:00.000Z" } };
      const { id: sessionId } = await createVotedSession(deps, { number: 5, voters: 4, nominees: 2 });
      await checkpointRecords(deps);
      const box = boxKeys(sessionId, 1);
      const [first] = await deps.ballotBoxes.listBallots(sessionId, 1);
      await season.tamper("ballots", box.ballot(first!.id), () => undefined);
      await season.tamper("ballots", box.marker("voter-2"), () => undefined);
      await season.tamper("ballots", box.box, (item) => ({ ...item, cast: 3 }));
      await tallySession(deps, { sessionId, round: 1 });
      expect(await season.findDifferences(sessionId)).toContainEqual(
        expect.stringMatching(/checkpoint \d+ of .* recorded 4 ballots, but 3 were counted/),
      );
    });

    it("reveals the removal through the signed cast records, even before any checkpoint", async () => {
      const { participationLog, ballotBoxes } = season.deps;
      // Every cast ballot writes a signed record for its voter.
      expect((await participationLog.listVoterIds(anId("s", 1), 1)).toSorted()).toEqual(
        [1, 2, 3, 4, 5].map((number) => `voter-${number}`),
      );
      const at = "2022-10-12T03:00:00.000Z";
      const deps = { ...season.deps, clock: { now: () => at } };
      const { id: sessionId } = await createVotedSession(deps, { number: 7, voters: 4, nominees: 2 });
      for (const number of [1, 2, 3, 4]) await participationLog.add(sessionId, 1, `voter-${number}`, at);
      const box = boxKeys(sessionId, 1);
      const [first] = await ballotBoxes.listBallots(sessionId, 1);
      await season.tamper("ballots", box.ballot(first!.id), () => undefined);
      await season.tamper("ballots", box.marker("voter-2"), () => undefined);
      await season.tamper("ballots", box.box, (item) => ({ ...item, cast: 3 }));
      await tallySession(deps, { sessionId, round: 1 });
      const differences = ["1 member voted, but the ballot was removed from the box"];
      expect(await season.findDifferences(sessionId)).toEqual(expect.arrayContaining(differences));

      const forged = JSON.stringify({ personId: "voter-9", stamp: "AAAA" });
      const Bucket = localConfig.buckets.decisions;
      const Key = `casts/${sessionId}/1/forged.json`;
      await new S3Client({}).send(new PutObjectCommand({ Bucket, Key, Body: forged }));
      expect(await season.findDifferences(sessionId)).toEqual(expect.arrayContaining(differences));
    });
  });
});
