// @module-tag long

import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { GetObjectCommand, ListObjectVersionsCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { expect, it } from "vitest";
import { spawnStore } from "./spawn-store.ts";
import { createS3Client, createTestFolder, presignPutUrl, startTestStore } from "./test-store.ts";

const Bucket = "the-dossiers";
const bodyOf = (key: string) => Buffer.alloc(150_000, `${key} `);

it("keeps every accepted object and no partial one when killed during uploads", async () => {
  const folder = await createTestFolder();
  const accepted: string[] = [];

  for (const round of [1, 2, 3, 4]) {
    const store = await spawnStore(folder);
    const client = createS3Client(store.url);
    await startPartialUpload(store.url, join(folder, "staging"));
    let left = 5 * round;
    let dying: Promise<void> | undefined;
    const write = async (writer: number) => {
      for (let index = 0; !dying; index += 1) {
        const Key = `incoming/${round}-${writer}-${index}`;
        await client.send(new PutObjectCommand({ Bucket, Key, Body: bodyOf(Key) }));
        accepted.push(Key);
        left -= 1;
        // The other writers are mid-upload.
        if (left === 0) dying = store.kill();
      }
    };
    await Promise.allSettled([1, 2, 3, 4, 5].map(write));
    await dying;
  }

  const notified = new Map<string, number>();
  const store = await startTestStore({
    folder,
    onCreated: (_bucket, key, _version, size) => {
      notified.set(key, size);
      return Promise.resolve();
    },
  });
  expect(await readdir(join(folder, "staging"))).toEqual([]);
  const files = await readdir(join(folder, "objects"));
  const listed = await store.client().send(new ListObjectVersionsCommand({ Bucket }));
  expect(files).toHaveLength(listed.Versions!.length);
  for (const name of files) {
    const bytes = await readFile(join(folder, "objects", name));
    expect(createHash("sha256").update(bytes).digest("hex")).toBe(name);
  }
  for (const Key of accepted) {
    const got = await store.client().send(new GetObjectCommand({ Bucket, Key }));
    expect(Buffer.from(await got.Body!.transformToByteArray()).equals(bodyOf(Key))).toBe(true);
  }
  await expect.poll(() => accepted.filter((key) => !notified.has(key))).toEqual([]);
  expect([...new Set(notified.values())]).toEqual([150_000]);
  expect(accepted.length).toBeGreaterThanOrEqual(50);
});

it("removes only unreferenced files at startup", async () => {
  const folder = await createTestFolder();
  const first = await startTestStore({ folder });
  const at = { Bucket, Key: "incoming/a" };
  await first.client().send(new PutObjectCommand({ ...at, Body: "kept" }));
  await first.close();
  await writeFile(join(folder, "objects", "0".repeat(64)), "a kill came before its row");
  await writeFile(join(folder, "staging", "half"), "a kill came before its end");

  const { client } = await startTestStore({ folder });
  expect(await readdir(join(folder, "staging"))).toEqual([]);
  expect(await readdir(join(folder, "objects"))).toHaveLength(1);
  const got = await client().send(new GetObjectCommand(at));
  expect(await got.Body?.transformToString()).toBe("kept");
});

/** Starts an upload, sends half of it and returns once its first bytes are on disk. */
const startPartialUpload = async (url: string, staging: string) => {
  const address = await presignPutUrl(url, "incoming/half");
  const headers = { "content-length": 1_000_000 };
  const upload = request(address, { method: "PUT", headers }).on("error", () => undefined);
  upload.write(Buffer.alloc(500_000));
  await expect.poll(async () => (await readdir(staging)).length).toBeGreaterThan(0);
};
