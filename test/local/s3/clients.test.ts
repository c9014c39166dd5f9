// @module-tag premerge

import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { GetObjectCommand, ListObjectVersionsCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { describe, expect, it } from "vitest";
import { openRawConnection } from "./raw-connection.ts";
import { spawnStore } from "./spawn-store.ts";
import { createS3Client, createTestFolder, presignPutUrl, startTestStore } from "./test-store.ts";
import { createUploadForm, submitForm } from "./upload-form.ts";

const Bucket = "the-dossiers";
const boundary = "XX";

/** Builds a raw multipart POST up to the first byte of the file, with the given Content-Length. */
const formStart = ({ url, fields }: Awaited<ReturnType<typeof createUploadForm>>, length: number) => {
  const { host, pathname } = new URL(url);
  const part = (name: string, rest: string) => `--${boundary}\r\nContent-Disposition: form-data; name="${name}"${rest}`;
  const head = [
    `POST ${pathname} HTTP/1.1`,
    `Host: ${host}`,
    `Content-Type: multipart/form-data; boundary=${boundary}`,
    `Content-Length: ${length}`,
  ].join("\r\n");
  const values = Object.entries(fields).map(([name, value]) => part(name, `\r\n\r\n${value}\r\n`));
  return `${head}\r\n\r\n${values.join("")}${part("file", '; filename="a.pdf"\r\n\r\n')}`;
};

describe("a client", () => {
  it("gets EntityTooLarge long before it has sent the whole file", async () => {
    const { url, client, folder } = await startTestStore();
    const start = formStart(await createUploadForm(client()), 10 ** 10);
    const { received, send } = await openRawConnection(url, start + "x".repeat(2000));
    await expect.poll(received).toContain("<Code>EntityTooLarge</Code>");
    // A connection reset would discard the response before a browser reads it.
    for (let turn = 0; turn < 20; turn += 1) await send("x".repeat(100_000));
    expect(received()).toMatch(/^HTTP\/1\.1 400 /);
    expect(await readdir(join(folder, "staging"))).toEqual([]);
  });

  it("that keeps sending still receives the error", async () => {
    const { client, folder } = await startTestStore();
    const form = await createUploadForm(client());
    for (let turn = 0; turn < 5; turn += 1) {
      const answer = await submitForm(form, new Blob([Buffer.alloc(25_000_000)]));
      expect(answer).toMatchObject({ status: 400, code: "EntityTooLarge" });
    }
    expect(await readdir(join(folder, "staging"))).toEqual([]);
  });

  it("can upload concurrently with 29 others", async () => {
    const { client } = await startTestStore();
    const sender = client();
    const files = Array.from({ length: 30 }, (_, index) => Buffer.alloc(1_000_000, `${index} `));
    const keys = files.map((_, index) => `incoming/${index}`);
    const statuses = await Promise.all(
      keys.map(async (Key, index) => {
        const form = await createUploadForm(sender, {
          Key,
          Conditions: [["content-length-range", 1, 2_000_000]],
        });
        return (await submitForm(form, new Blob([files[index]!]))).status;
      }),
    );
    expect(statuses).toEqual(keys.map(() => 204));
    for (const [index, Key] of keys.entries()) {
      const got = await sender.send(new GetObjectCommand({ Bucket, Key }));
      expect(Buffer.from(await got.Body!.transformToByteArray()).equals(files[index]!)).toBe(true);
    }
  });

  it("that stops sending gets a timeout and is disconnected", async () => {
    const { url, client, folder } = await startTestStore({ idleTimeoutMs: 150 });
    const start = formStart(await createUploadForm(client()), 5000);
    const { received, closed } = await openRawConnection(url, `${start}some`);
    await closed;
    expect(received()).toContain("<Code>RequestTimeout</Code>");
    expect(await readdir(join(folder, "staging"))).toEqual([]);
  });

  it("that never finishes its headers is cut off", async () => {
    const { url } = await startTestStore({ idleTimeoutMs: 150 });
    const { received, closed } = await openRawConnection(url, "GET / HTTP/1.1\r\nHost: x\r\nX-Slow:");
    await closed;
    expect(received()).toMatch(/^HTTP\/1\.1 408 /);
  });

  it("that disconnects mid-upload leaves no data", async () => {
    const { url, client, folder } = await startTestStore();
    const start = formStart(await createUploadForm(client()), 5000);
    const { socket } = await openRawConnection(url, `${start}some`);
    await expect.poll(() => readdir(join(folder, "staging"))).toHaveLength(1);
    socket.destroy();
    await expect.poll(() => readdir(join(folder, "staging"))).toHaveLength(0);
    const listed = await client().send(new ListObjectVersionsCommand({ Bucket }));
    expect(listed.Versions).toBeUndefined();
  });

  it("that sends Expect: 100-continue gets 100 only if authorised", async () => {
    const { url, client } = await startTestStore();
    const ask = (path: string) =>
      `PUT ${path} HTTP/1.1\r\nHost: ${new URL(url).host}\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n`;
    const refused = await openRawConnection(url, ask(`/${Bucket}/incoming/a`));
    await refused.closed;
    expect(refused.received()).toMatch(/^HTTP\/1\.1 403 /);
    expect(refused.received()).not.toContain("100 Continue");

    const address = await presignPutUrl(url, "incoming/a");
    const invited = await openRawConnection(url, ask(address.pathname + address.search));
    await expect.poll(invited.received).toMatch(/^HTTP\/1\.1 100 Continue\r\n\r\n/);
    invited.socket.write("ok");
    await expect.poll(invited.received).toContain("HTTP/1.1 200 ");
    const got = await client().send(new GetObjectCommand({ Bucket, Key: "incoming/a" }));
    expect(await got.Body?.transformToString()).toBe("ok");
  });

  it.runIf(process.platform === "linux")(
    "can upload a large file without the store buffering it in memory",
    async () => {
      const store = await spawnStore(await createTestFolder());
      const peak = async () => {
        const status = await readFile(`/proc/${store.pid}/status`, "utf8");
        return Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024;
      };
      const client = createS3Client(store.url);
      await client.send(new PutObjectCommand({ Bucket, Key: "incoming/a", Body: "warm" }));
      const before = await peak();
      const Body = Buffer.alloc(300_000_000);
      await client.send(new PutObjectCommand({ Bucket, Key: "incoming/a", Body }));
      expect((await peak()) - before).toBeLessThan(150);
    },
  );
});
