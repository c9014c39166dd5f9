import { ListObjectVersionsCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { expect, it } from "vitest";
import { uploadLifecycle } from "#infra/buckets/upload-lifecycle.ts";
import { testBuckets } from "./test-buckets.ts";
import { startTestStore } from "./test-store.ts";

const dossiers = { ...testBuckets.dossiers, lifecycle: uploadLifecycle };
const Bucket = dossiers.name;

const setUp = async (options: Parameters<typeof startTestStore>[0] = {}) => {
  const store = await startTestStore({ buckets: { ...testBuckets, dossiers }, ...options });
  return {
    put: (Body: string) => store.client().send(new PutObjectCommand({ Bucket, Key: "incoming/a", Body })),
    listSizesAfter: async (days: number) => {
      store.advance(days * 86_400_000);
      store.applyLifecycle();
      const listing = await store.client().send(new ListObjectVersionsCommand({ Bucket }));
      return (listing.Versions ?? []).map(({ Size }) => Size);
    },
  };
};

it("deletes a replaced upload after one day, and a current one after eight", async () => {
  const { put, listSizesAfter } = await setUp();
  await put("1");
  await put("22");
  expect(await listSizesAfter(0.5)).toEqual([2, 1]);
  expect(await listSizesAfter(7)).toEqual([2]);
  expect(await listSizesAfter(1)).toEqual([]);
});

it("keeps an upload whose event is not yet delivered", async () => {
  const { put, listSizesAfter } = await setUp({ onCreated: () => new Promise(() => undefined) });
  await put("1");
  expect(await listSizesAfter(30)).toEqual([1]);
});
