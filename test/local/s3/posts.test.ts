// @module-tag premerge

import { GetObjectCommand, ListObjectVersionsCommand } from "@aws-sdk/client-s3";
import { describe, expect, it } from "vitest";
import { startTestStore } from "./test-store.ts";
import { createUploadForm, submitForm } from "./upload-form.ts";

const Bucket = "the-dossiers";

type Form = Awaited<ReturnType<typeof createUploadForm>>;

const withField = (form: Form, name: string, value: string): Form => ({
  ...form,
  fields: { ...form.fields, [name]: value },
});

describe("a presigned POST", () => {
  it("stores the file with its key and type, and responds with 204", async () => {
    const { client } = await startTestStore();
    const answer = await submitForm(await createUploadForm(client("Uploader")), "%PDF-1.7 content");
    const got = await client().send(new GetObjectCommand({ Bucket, Key: "incoming/report.pdf" }));

    expect(answer.status).toBe(204);
    expect(answer.headers.get("etag")).toBe(got.ETag);
    expect(answer.headers.get("x-amz-version-id")).toBe(got.VersionId);
    expect(await got.Body?.transformToString()).toBe("%PDF-1.7 content");
    expect(got.ContentType).toBe("application/pdf");
  });

  it("needs no bucket field, since the URL names the bucket", async () => {
    const { client } = await startTestStore();
    const { url, fields } = await createUploadForm(client());
    const { bucket, ...rest } = fields;
    expect(bucket).toBe(Bucket);
    expect((await submitForm({ url, fields: rest })).status).toBe(204);
  });

  it("substitutes the file's base name for the filename variable in the key", async () => {
    const { client, url } = await startTestStore();
    const form = await createUploadForm(client(), { Key: "incoming/${filename}" });
    const name = "Báo cáo $& thành tích.pdf";
    expect((await submitForm(form, "x", `C:\\fakepath\\${name}`)).status).toBe(204);
    const got = await client().send(new GetObjectCommand({ Bucket, Key: `incoming/${name}` }));
    expect(await got.Body?.transformToString()).toBe("x");
    expect(url).toMatch(/^http:\/\/127\.0\.0\.1:\d+$/);
  });

  it.each([
    ["200", 200],
    ["201", 201],
    ["204", 204],
    ["500", 204],
  ])("answers a success_action_status of %s with %i", async (requested, status) => {
    const { client } = await startTestStore();
    const Fields = { success_action_status: requested };
    const answer = await submitForm(await createUploadForm(client(), { Fields }));
    expect(answer.status).toBe(status);
    expect(answer.text.includes("<Key>incoming/report.pdf</Key>")).toBe(status === 201);
  });

  it("redirects to success_action_redirect", async () => {
    const { client } = await startTestStore();
    const Fields = { success_action_redirect: "https://example.org/done?step=2" };
    const answer = await submitForm(await createUploadForm(client(), { Fields }));
    expect(answer.status).toBe(303);
    const location = new URL(answer.headers.get("location")!);
    expect(location.origin + location.pathname).toBe("https://example.org/done");
    expect(Object.fromEntries(location.searchParams)).toEqual({
      step: "2",
      bucket: Bucket,
      key: "incoming/report.pdf",
      etag: answer.headers.get("etag"),
    });
  });

  it("stores metadata and lets fields vary within the policy's conditions", async () => {
    const { client } = await startTestStore();
    const form = await createUploadForm(client(), {
      Fields: { "x-amz-meta-name": "Nguyễn" },
      Conditions: [["starts-with", "$Content-Type", "image/"]],
    });
    expect((await submitForm(withField(form, "Content-Type", "image/png"))).status).toBe(204);
    expect((await submitForm(withField(form, "Content-Type", "image/png,text/html"))).status).toBe(403);
    const got = await client().send(new GetObjectCommand({ Bucket, Key: "incoming/report.pdf" }));
    expect(got.ContentType).toBe("image/png");
    expect(got.Metadata).toEqual({
      name: `=?UTF-8?B?${Buffer.from("Nguyễn").toString("base64")}?=`,
    });
  });

  it("ignores fields after the file and x-ignore- fields", async () => {
    const { client } = await startTestStore();
    const form = withField(await createUploadForm(client()), "x-ignore-note", "anything");
    const body = new FormData();
    for (const [name, value] of Object.entries(form.fields)) body.append(name, value);
    body.append("file", new Blob(["x"]), "a.pdf");
    body.append("key", "incoming/other");
    body.append("submit", "Upload");
    const answer = await fetch(form.url, { method: "POST", body });
    expect(answer.status).toBe(204);
    const listed = await client().send(new ListObjectVersionsCommand({ Bucket }));
    expect(listed.Versions?.map(({ Key }) => Key)).toEqual(["incoming/report.pdf"]);
  });

  it("accepts exactly the minimum and maximum size", async () => {
    const { client } = await startTestStore();
    const form = await createUploadForm(client(), { Conditions: [["content-length-range", 2, 5]] });
    const sizes = [1, 2, 5, 6];
    const codes = [];
    for (const size of sizes) codes.push((await submitForm(form, "x".repeat(size))).code);
    expect(codes).toEqual(["EntityTooSmall", undefined, undefined, "EntityTooLarge"]);
  });

  it("stores 25 MB unaltered, even with boundary-like bytes inside", async () => {
    const { client } = await startTestStore();
    const form = await createUploadForm(client(), {
      Conditions: [["content-length-range", 1, 30_000_000]],
    });
    const content = Buffer.alloc(25_000_000, "\r\n--\r\n------formdata\r\n-");
    expect((await submitForm(form, new Blob([content]))).status).toBe(204);
    const got = await client().send(new GetObjectCommand({ Bucket, Key: "incoming/report.pdf" }));
    expect(Buffer.from(await got.Body!.transformToByteArray()).equals(content)).toBe(true);
  });
});
