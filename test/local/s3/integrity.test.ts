import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import {
  GetObjectCommand,
  ListObjectVersionsCommand,
  PutObjectCommand,
  type PutObjectCommandInput,
} from "@aws-sdk/client-s3";
import { expect, it } from "vitest";
import { createS3Client, startTestStore } from "./test-store.ts";

const location = { Bucket: "the-dossiers", Key: "incoming/a" };

it.each<[string, Partial<PutObjectCommandInput>, string]>([
  ["a wrong CRC32", { ChecksumCRC32: "AAAAAA==" }, "BadDigest"],
  ["a wrong SHA256", { ChecksumSHA256: Buffer.alloc(32).toString("base64") }, "BadDigest"],
  ["a wrong MD5", { ContentMD5: Buffer.alloc(16).toString("base64") }, "BadDigest"],
  ["a malformed CRC32", { ChecksumCRC32: "AAAA" }, "InvalidRequest"],
  ["a malformed MD5", { ContentMD5: "x" }, "InvalidDigest"],
  ["two checksums", { ChecksumCRC32: "NhCmhg==", ChecksumSHA256: "x" }, "InvalidRequest"],
  ["a checksum that the store cannot verify", { ChecksumCRC32C: "AAAAAA==" }, "NotImplemented"],
])("rejects an upload with %s and stores nothing", async (_, claim, name) => {
  const { client, folder } = await startTestStore();
  await expect(client().send(new PutObjectCommand({ ...location, Body: "hello", ...claim }))).rejects.toMatchObject({
    name,
  });
  expect(await readdir(join(folder, "staging"))).toEqual([]);
  expect(await readdir(join(folder, "objects"))).toEqual([]);
});

it.each([
  ["text", "hello", "jello", "BadDigest"],
  ["text without a checksum", "hello", "jello", "XAmzContentSHA256Mismatch"],
  ["a stream", "hello", "jello", "BadDigest"],
  ["a stream whose chunk is longer than it says", "5\r\n", "3\r\n", "InvalidRequest"],
  ["a stream whose chunk has no size", "5\r\n", "\r\n", "InvalidRequest"],
  ["a stream without its last chunk", "0\r\n", "", "InvalidRequest"],
  ["a stream without its trailer", "x-amz-checksum-crc32", "x-other", "InvalidRequest"],
])("rejects a body altered in transit: %s", async (what, sent, arrived, name) => {
  const { url, folder } = await startTestStore();
  const sender = createS3Client(url, "operator", {
    requestChecksumCalculation: what.includes("without a") ? "WHEN_REQUIRED" : "WHEN_SUPPORTED",
  });
  sender.middlewareStack.add(
    (next) => async (args) => {
      const request = args.request as { body: string | Readable };
      const whole = await text(request.body);
      expect(whole).toContain(sent);
      const altered = whole.replace(sent, arrived);
      request.body = typeof request.body === "string" ? altered : Readable.from([altered]);
      return next(args);
    },
    { step: "finalizeRequest", priority: "low" },
  );
  const Body = what.startsWith("text") ? "hello" : Readable.from([Buffer.from("hello")]);
  await expect(sender.send(new PutObjectCommand({ ...location, Body, ContentLength: 5 }))).rejects.toMatchObject({
    name,
  });
  expect(await readdir(join(folder, "staging"))).toEqual([]);
  expect(await readdir(join(folder, "objects"))).toEqual([]);
});

it.each([4, 6])("rejects five bytes in a stream that declared %i", async (ContentLength) => {
  const { client, folder } = await startTestStore();
  const Body = Readable.from([Buffer.from("hello")]);
  await expect(client().send(new PutObjectCommand({ ...location, Body, ContentLength }))).rejects.toMatchObject({
    name: "IncompleteBody",
  });
  expect(await readdir(join(folder, "objects"))).toEqual([]);
});

it("deduplicates equal content and leaves no staging files", async () => {
  const { client, folder } = await startTestStore();
  for (const Key of ["incoming/a", "incoming/b"]) {
    await client().send(new PutObjectCommand({ ...location, Key, Body: "equal" }));
  }
  expect(await readdir(join(folder, "objects"))).toHaveLength(1);
  expect(await readdir(join(folder, "staging"))).toEqual([]);
});

it("lets exactly one concurrent If-None-Match write succeed", async () => {
  const { client, folder } = await startTestStore();
  const send = client();
  const writers = Array.from({ length: 12 }, (_, index) => `writer ${index}`);
  const outcomes = await Promise.allSettled(
    writers.map((Body) => send.send(new PutObjectCommand({ ...location, Body, IfNoneMatch: "*" }))),
  );
  const won = outcomes.flatMap(({ status }, index) => (status === "fulfilled" ? [index] : []));
  expect(won).toHaveLength(1);
  for (const outcome of outcomes) {
    if (outcome.status === "rejected") {
      expect(outcome.reason).toMatchObject({ name: "PreconditionFailed" });
    }
  }
  const got = await send.send(new GetObjectCommand(location));
  expect(await got.Body?.transformToString()).toBe(writers[won[0]!]);
  const listed = await send.send(new ListObjectVersionsCommand({ Bucket: location.Bucket }));
  expect(listed.Versions).toHaveLength(1);
  expect(await readdir(join(folder, "staging"))).toEqual([]);
});

it("honours If-Match on writes", async () => {
  const client = (await startTestStore()).client();
  const { ETag } = await client.send(new PutObjectCommand({ ...location, Body: "1" }));
  const replace = () => client.send(new PutObjectCommand({ ...location, Body: "2", IfMatch: ETag }));
  await replace();
  await expect(replace()).rejects.toMatchObject({ name: "PreconditionFailed" });
});

const text = async (body: string | Readable) =>
  typeof body === "string" ? body : Buffer.concat(await body.toArray()).toString("latin1");
