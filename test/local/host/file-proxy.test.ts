// @module-tag premerge

import { GetObjectCommand, PutObjectCommand } from "@aws-sdk/client-s3";
import { getSignedUrl } from "@aws-sdk/s3-request-presigner";
import { expect, it, onTestFinished } from "vitest";
import { s3DossierFiles } from "#functions/adapters/s3/s3-dossier-files.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import { withFileProxy } from "#infra/local/host/gateway/file-proxy.ts";
import { openPublicServer } from "#infra/local/host/gateway/public-server.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { maxDossierFileBytes } from "#schemas/files/dossier.ts";
import { anId } from "#test/support/a-session.ts";
import { stubS3Environment } from "../s3/stub-s3-environment.ts";
import { startTestStore } from "../s3/test-store.ts";
import { submitForm } from "../s3/upload-form.ts";

const { dossiers: Bucket, decisions } = localConfig.buckets;

async function setUp() {
  const store = await startTestStore({
    buckets: { dossiers: { name: Bucket }, decisions: { name: decisions } },
  });
  stubS3Environment(store);
  const { url, serve, close } = await openPublicServer(0, () => undefined);
  onTestFinished(close);
  serve(
    withFileProxy({ storeUrl: store.url, publicUrl: url }, (_request, response) => {
      response.writeHead(404).end();
    }),
  );
  const publish = async (ContentType: string, Key = "dossiers/n/f", bucket = Bucket) => {
    const file = { Bucket: bucket, Key };
    await store.client().send(new PutObjectCommand({ ...file, ContentType, Body: "content" }));
    return (await getSignedUrl(store.client(), new GetObjectCommand(file))).replace(store.url, url);
  };
  const createForm = async (returnTo: string) => {
    const files = s3DossierFiles(Bucket, systemRandom, url);
    const form = await files.createUploadForm(anId("n", 1), "minutes", returnTo);
    return { ...form, fields: { ...form.fields, "x-amz-meta-name": "bien-ban.pdf" } };
  };
  return { url, store, publish, createForm };
}

it("takes a signed upload on the public origin, and redirects only within it", async () => {
  const { url, createForm } = await setUp();
  const form = await createForm(`${url}/files`);
  expect(new URL(form.url).origin).toBe(url);
  const largest = await submitForm(form, new Blob([new Uint8Array(maxDossierFileBytes)]));
  expect(largest.status).toBe(303);
  expect(largest.headers.get("location")).toContain(`${url}/files`);
  const tooLarge = await submitForm(form, new Blob([new Uint8Array(maxDossierFileBytes + 3e6)]));
  expect(tooLarge.code).toBe("EntityTooLarge");
  for (const returnTo of ["https://elsewhere.example/", ""]) {
    const { status, headers } = await submitForm(await createForm(returnTo));
    expect([status < 300, headers.get("location")]).toEqual([true, null]);
  }
  const unsigned = await submitForm({ url: form.url, fields: { key: "incoming/x" } });
  expect(unsigned.status).toBeGreaterThanOrEqual(400);
});

it.each([
  ["text/html", "application/octet-stream", "attachment", "sandbox; script-src 'none'"],
  ["image/svg+xml", "application/octet-stream", "attachment", "sandbox; script-src 'none'"],
  ["text/javascript", "application/octet-stream", "attachment", "sandbox; script-src 'none'"],
  ["image/png", "image/png", "inline", "sandbox; script-src 'none'"],
  ["application/pdf", "application/pdf", "inline", "script-src 'none'"],
])("serves %s so that it cannot run script", async (stored, type, disposition, policy) => {
  const response = await fetch(await (await setUp()).publish(stored));
  expect(await response.text()).toBe("content");
  expect(Object.fromEntries(response.headers)).toMatchObject({
    "content-type": type,
    "content-disposition": disposition,
    "content-security-policy": `${policy}; frame-ancestors 'self'`,
    "x-content-type-options": "nosniff",
  });
});

it("serves nothing but a checked file through its own unexpired link", async () => {
  const { url, store, publish } = await setUp();
  const statusOf = async (link: string, init?: RequestInit) => (await fetch(link, init)).status;
  const link = await publish("application/pdf");
  expect(await statusOf(link, { headers: { range: "bytes=0-2" } })).toBe(206);
  expect(await statusOf(link.replace("/n/f", "/n/g"))).toBe(403);
  expect(await statusOf(`${link}&response-content-type=text/html`)).toBe(403);
  expect(await statusOf(link.split("?")[0] ?? "")).toBe(404);
  expect(await statusOf(`${url}/${Bucket}?list-type=2`)).toBe(404);
  expect(await statusOf(await publish("application/pdf", "incoming/n/f"))).toBe(404);
  expect(await statusOf(await publish("application/pdf", "dossiers/f", decisions))).toBe(404);
  for (const method of ["PUT", "DELETE"]) expect(await statusOf(link, { method })).toBe(404);
  store.advance(3_600_000);
  expect(await statusOf(link)).toBe(403);
});
