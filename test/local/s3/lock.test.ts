import {
  CopyObjectCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  HeadObjectCommand,
  PutObjectCommand,
} from "@aws-sdk/client-s3";
import { expect, it } from "vitest";
import { testBuckets } from "./test-buckets.ts";
import { startTestStore } from "./test-store.ts";

const location = { Bucket: "the-decisions", Key: "decisions/1.pdf" };
const day = 86_400_000;
const inDays = (days: number) => new Date(Date.now() + days * day);

it("deletes a retained version only after its retention date", async () => {
  const { client, advance } = await startTestStore();
  const until = inDays(30);
  const { VersionId } = await client().send(
    new PutObjectCommand({
      ...location,
      Body: "decision",
      ObjectLockMode: "COMPLIANCE",
      ObjectLockRetainUntilDate: until,
    }),
  );
  const erase = () =>
    client().send(new DeleteObjectCommand({ ...location, VersionId, BypassGovernanceRetention: true }));

  expect(await client().send(new HeadObjectCommand(location))).toMatchObject({
    ObjectLockMode: "COMPLIANCE",
    ObjectLockRetainUntilDate: until,
  });
  await expect(erase()).rejects.toMatchObject({ name: "AccessDenied" });
  await client().send(new DeleteObjectCommand(location));
  const got = await client().send(new GetObjectCommand({ ...location, VersionId }));
  expect(await got.Body?.transformToString()).toBe("decision");

  advance(31 * day);
  await erase();
  await expect(client().send(new GetObjectCommand({ ...location, VersionId }))).rejects.toMatchObject({
    name: "NoSuchVersion",
  });
});

it("lets the operator bypass governance retention but not a legal hold", async () => {
  const client = (await startTestStore()).client();
  const erase = (VersionId: string | undefined, bypass?: true) =>
    client.send(new DeleteObjectCommand({ ...location, VersionId, BypassGovernanceRetention: bypass }));
  const governed = await client.send(
    new PutObjectCommand({
      ...location,
      Body: "x",
      ObjectLockMode: "GOVERNANCE",
      ObjectLockRetainUntilDate: inDays(1),
    }),
  );
  const held = await client.send(new PutObjectCommand({ ...location, Body: "y", ObjectLockLegalHoldStatus: "ON" }));
  await expect(erase(governed.VersionId)).rejects.toMatchObject({ name: "AccessDenied" });
  await erase(governed.VersionId, true);
  await expect(erase(held.VersionId, true)).rejects.toMatchObject({ name: "AccessDenied" });
});

it("applies the bucket's default retention, also to copies", async () => {
  const { client } = await startTestStore({
    buckets: {
      ...testBuckets,
      decisions: { ...testBuckets.decisions, retention: { mode: "COMPLIANCE", days: 365 } },
    },
  });
  const send = client();
  await send.send(new PutObjectCommand({ ...location, Body: "x" }));
  const copy = await send.send(
    new CopyObjectCommand({
      ...location,
      Key: "decisions/2.pdf",
      CopySource: `${location.Bucket}/${location.Key}`,
    }),
  );
  await expect(
    send.send(new DeleteObjectCommand({ ...location, Key: "decisions/2.pdf", VersionId: copy.VersionId })),
  ).rejects.toMatchObject({ name: "AccessDenied" });
});

it.each([
  ["a bucket without locks", { Bucket: "the-dossiers", Key: "dossiers/x" }, inDays(1)],
  ["a retention date in the past", location, inDays(-1)],
])("rejects a lock with %s", async (_, target, ObjectLockRetainUntilDate) => {
  const client = (await startTestStore()).client();
  await expect(
    client.send(
      new PutObjectCommand({
        ...target,
        Body: "x",
        ObjectLockMode: "COMPLIANCE",
        ObjectLockRetainUntilDate,
      }),
    ),
  ).rejects.toMatchObject({ $metadata: { httpStatusCode: 400 } });
});
