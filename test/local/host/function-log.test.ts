// @module-tag premerge

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { manifest } from "#functions/manifest.ts";
import { startTestHost } from "./test-host.ts";

type HostLine = {
  readonly requestId: string;
  readonly text: string;
};

it("writes Powertools' entries to the host's log, under the same request id", async () => {
  await using host = await startTestHost({ functions: { ServeAssets: manifest.ServeAssets } });
  const response = await fetch(`${host.url}/assets/missing.css`);
  expect(response.status).toBe(404);
  expect(response.headers.get("referrer-policy")).toBe("no-referrer");

  const readLog = () => readFile(join(host.folder, "logs/functions.jsonl"), "utf8");
  await expect.poll(readLog).toContain("Invocation finished");
  const { requestId, text } = JSON.parse(await readLog()) as HostLine;
  expect(JSON.parse(text)).toMatchObject({
    level: "INFO",
    handler: "show-asset",
    status: 404,
    requestId,
  });
});
