// @module-tag long

import { ListObjectVersionsCommand } from "@aws-sdk/client-s3";
import { expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { createDraftNomination } from "#test/journeys/support/create-nomination.ts";
import { startMinio } from "./minio.ts";
import { createS3Client, createTestFolder } from "./test-store.ts";

it("accepts and serves a dossier's files on an external S3, years behind the real time", async () => {
  const { url, credentials } = await startMinio();
  const host = await startHost({
    dataDir: await createTestFolder(),
    port: 0,
    clockStart: demoStartMs,
    env: {
      // Under a name, the SDK would put the bucket into the host name.
      AWS_ENDPOINT_URL_S3: url.replace("127.0.0.1", "localhost"),
      AWS_ACCESS_KEY_ID: credentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    },
  });
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(host.close);
  await loadBaseRegistry(host);
  await loadDemoRegistry(host);
  const { id, officer } = await createDraftNomination(host, { season: "dot-xuat-2022" });

  await host.clock.advance(3_600_000);
  const browser = await signedInBrowser(host.url, officer);
  const { links } = await browser.open(`/nominations/${id}/files`);
  const file = await browser.open(links.find(({ href }) => /\/f-\w+/u.test(href))?.href ?? "");
  expect([file.status, new URL(file.url).port]).toEqual([200, new URL(url).port]);
  const uploads = new ListObjectVersionsCommand({
    Bucket: localConfig.buckets.dossiers,
    Prefix: "incoming/",
  });
  await expect.poll(async () => (await createS3Client(url).send(uploads)).Versions).toBeUndefined();
});

it("does not start without the keys of that S3", async () => {
  const env = { AWS_ENDPOINT_URL_S3: (await startMinio()).url };
  await expect(startHost({ dataDir: await createTestFolder(), port: 0, env })).rejects.toThrow(
    "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
  );
});
