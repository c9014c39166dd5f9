import { createHash } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import {
  GetObjectCommand,
  HeadBucketCommand,
  HeadObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
} from "@aws-sdk/client-s3";
import { describe, expect, it } from "vitest";
import { startTestStore } from "./test-store.ts";

const Bucket = "the-dossiers";
const Key = "incoming/Hồ sơ (1) + bản 'gốc'*~!.pdf";
const location = { Bucket, Key };

describe("an object", () => {
  it("is returned with its bytes, type, metadata and checksum", async () => {
    const client = (await startTestStore()).client();
    const put = await client.send(
      new PutObjectCommand({
        ...location,
        Body: "hello",
        ContentType: "application/pdf",
        ContentDisposition: "inline",
        Metadata: { nomination: "n-1" },
      }),
    );
    const got = await client.send(new GetObjectCommand(location));

    expect(await got.Body?.transformToString()).toBe("hello");
    expect(got).toMatchObject({
      ContentType: "application/pdf",
      ContentDisposition: "inline",
      ContentLength: 5,
      ETag: `"${createHash("md5").update("hello").digest("hex")}"`,
      Metadata: { nomination: "n-1" },
      VersionId: put.VersionId,
      ChecksumCRC32: "NhCmhg==",
    });
    expect(await client.send(new HeadObjectCommand(location))).toMatchObject({ ContentLength: 5 });
  });

  it.each(["SHA256", "CRC32"] as const)("can be streamed with a %s trailer", async (name) => {
    const client = (await startTestStore()).client();
    const parts = [Buffer.alloc(100_000, 1), Buffer.from("tail")];
    const Body = Readable.from(parts);
    await client.send(new PutObjectCommand({ ...location, Body, ContentLength: 100_004, ChecksumAlgorithm: name }));
    const got = await client.send(new GetObjectCommand(location));
    expect(Buffer.from(await got.Body!.transformToByteArray())).toEqual(Buffer.concat(parts));
    expect(got[`Checksum${name}`]).toBeDefined();
    expect(got.ContentEncoding).toBeUndefined();
  });

  it("is uploaded with 100-continue when large", async () => {
    const client = (await startTestStore()).client();
    const Body = Buffer.alloc(3_000_000, "abc");
    await client.send(new PutObjectCommand({ ...location, Body }));
    const got = await client.send(new GetObjectCommand(location));
    expect(Buffer.from(await got.Body!.transformToByteArray()).equals(Body)).toBe(true);
  });

  it("supports range requests", async () => {
    const client = (await startTestStore()).client();
    await client.send(new PutObjectCommand({ ...location, Body: "0123456789" }));
    const part = async (Range: string) => {
      const got = await client.send(new GetObjectCommand({ ...location, Range }));
      return [await got.Body?.transformToString(), got.ContentRange];
    };
    expect(await part("bytes=2-4")).toEqual(["234", "bytes 2-4/10"]);
    expect(await part("bytes=7-")).toEqual(["789", "bytes 7-9/10"]);
    expect(await part("bytes=-2")).toEqual(["89", "bytes 8-9/10"]);
    expect(await part("bytes=8-99")).toEqual(["89", "bytes 8-9/10"]);
    expect(await part("bytes=0-1,3-4")).toEqual(["0123456789", undefined]);
    await expect(part("bytes=10-")).rejects.toMatchObject({ name: "InvalidRange" });
  });

  it("may be empty", async () => {
    const client = (await startTestStore()).client();
    await client.send(new PutObjectCommand({ ...location, Body: "" }));
    const got = await client.send(new GetObjectCommand(location));
    expect(await got.Body?.transformToString()).toBe("");
  });

  it("supports conditional GETs", async () => {
    const client = (await startTestStore()).client();
    const { ETag } = await client.send(new PutObjectCommand({ ...location, Body: "x" }));
    await expect(client.send(new GetObjectCommand({ ...location, IfNoneMatch: ETag }))).rejects.toMatchObject({
      $metadata: { httpStatusCode: 304 },
    });
    await expect(client.send(new GetObjectCommand({ ...location, IfMatch: '"other"' }))).rejects.toMatchObject({
      name: "PreconditionFailed",
    });
  });

  it("has a key of up to 1,024 bytes that never reaches the file system", async () => {
    const { client, folder } = await startTestStore();
    const send = client();
    const names = [
      `incoming/${"ố".repeat(338)}x`,
      "incoming/../../etc/passwd",
      "incoming/\u202Efdp.exe",
      "incoming/a//b/./c",
      "incoming/tab\tand <&\"'>",
    ];
    for (const name of names) {
      await send.send(new PutObjectCommand({ Bucket, Key: name, Body: name }));
      const got = await send.send(new GetObjectCommand({ Bucket, Key: name }));
      expect(await got.Body?.transformToString()).toBe(name);
    }
    await expect(
      send.send(new PutObjectCommand({ Bucket, Key: `incoming/${"ố".repeat(339)}`, Body: "" })),
    ).rejects.toMatchObject({ name: "KeyTooLongError" });
    expect((await readdir(folder)).every((name) => /^(index|objects|staging)/.test(name))).toBe(true);
    for (const name of await readdir(join(folder, "objects"))) {
      expect(name).toMatch(/^[0-9a-f]{64}$/);
    }
    const listed = await send.send(new ListObjectsV2Command({ Bucket, Prefix: "incoming/" }));
    expect(new Set(listed.Contents?.map((object) => object.Key))).toEqual(new Set(names));
  });

  it("has distinct keys for the NFC and NFD forms of a name", async () => {
    const client = (await startTestStore()).client();
    for (const form of ["NFC", "NFD"]) {
      const name = `incoming/${"Quyết định".normalize(form)}`;
      await client.send(new PutObjectCommand({ Bucket, Key: name, Body: form }));
    }
    const listed = await client.send(new ListObjectsV2Command({ Bucket }));
    expect(listed.KeyCount).toBe(2);
  });

  it("gives the right error for a missing key, version or bucket", async () => {
    const client = (await startTestStore()).client();
    await expect(client.send(new GetObjectCommand(location))).rejects.toMatchObject({
      name: "NoSuchKey",
    });
    await expect(client.send(new HeadObjectCommand(location))).rejects.toMatchObject({
      name: "NotFound",
    });
    await expect(client.send(new GetObjectCommand({ ...location, VersionId: "none" }))).rejects.toMatchObject({
      name: "NoSuchVersion",
    });
    await expect(client.send(new GetObjectCommand({ Bucket: "nowhere", Key }))).rejects.toMatchObject({
      name: "NoSuchBucket",
    });
    await expect(client.send(new HeadBucketCommand({ Bucket: "nowhere" }))).rejects.toMatchObject({
      $metadata: { httpStatusCode: 404 },
    });
    await client.send(new HeadBucketCommand({ Bucket }));
  });
});
