import { CopyObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { expect, it, vi } from "vitest";
import { spawnStore } from "./spawn-store.ts";
import { createS3Client, createTestFolder, startTestStore } from "./test-store.ts";
import { createUploadForm, submitForm } from "./upload-form.ts";

const Bucket = "the-dossiers";
const Key = "incoming/report.pdf";

it("notifies of posted, put and copied objects under the configured prefixes only", async () => {
  const onCreated = vi.fn(() => Promise.resolve());
  const { client } = await startTestStore({ onCreated });
  const send = client();
  await submitForm(await createUploadForm(send), "posted");
  const put = await send.send(new PutObjectCommand({ Bucket, Key, Body: "put" }));
  await send.send(new PutObjectCommand({ Bucket, Key: "dossiers/x", Body: "silent" }));
  const copy = await send.send(new CopyObjectCommand({ Bucket, Key: "incoming/copy", CopySource: `${Bucket}/${Key}` }));
  await expect
    .poll(() => onCreated.mock.calls)
    .toEqual([
      [Bucket, Key, expect.any(String), 6],
      [Bucket, Key, put.VersionId, 3],
      [Bucket, "incoming/copy", copy.VersionId, 3],
    ]);
});

it("retries a notification until it succeeds, then never repeats it", async () => {
  const consoleError = vi.spyOn(console, "error").mockReturnValue();
  const onCreated = vi
    .fn(() => Promise.resolve())
    .mockRejectedValueOnce(new Error("busy"))
    .mockRejectedValueOnce(new Error("still busy"));
  const { client, folder, close } = await startTestStore({ onCreated, retryDelayMs: 1 });
  await client().send(new PutObjectCommand({ Bucket, Key, Body: "x" }));
  await expect.poll(() => onCreated.mock.calls.length).toBe(3);
  expect(consoleError).toHaveBeenCalledTimes(2);
  consoleError.mockRestore();
  await close();

  const later = vi.fn(() => Promise.resolve());
  const again = await startTestStore({ folder, onCreated: later });
  await again.client().send(new PutObjectCommand({ Bucket, Key: "incoming/new", Body: "x" }));
  await expect.poll(() => later.mock.calls.length).toBeGreaterThan(0);
  expect(later.mock.calls).toEqual([[Bucket, "incoming/new", expect.any(String), 1]]);
});

it("delivers pending notifications after a kill", async () => {
  const folder = await createTestFolder();
  const store = await spawnStore(folder);
  const { VersionId } = await createS3Client(store.url).send(new PutObjectCommand({ Bucket, Key, Body: "12345" }));
  await store.kill();

  const onCreated = vi.fn(() => Promise.resolve());
  await startTestStore({ folder, onCreated });
  await expect.poll(() => onCreated.mock.calls).toEqual([[Bucket, Key, VersionId, 5]]);
});
